import { computed, inject, Injectable, signal } from '@angular/core';
import { Session } from '../api/session';

export interface Page {
  name: string;
  link: string;
  query?: { path?: string };
  /** Other words by which people look for it. */
  words?: string;
  /** What it belongs to. */
  about?: string;
  /** Whether only the search leads to it. */
  isUnlisted?: boolean;
}

/** The pages that this person is offered, for the menu and the search. */
@Injectable({ providedIn: 'root' })
export class Pages {
  private readonly session = inject(Session);
  /** Those of the target that the menu shows. */
  readonly ofTarget = signal<Page[]>([]);

  /** Pages that are about no target; a new one is entered here. */
  readonly groups = computed<{ name: string; pages: Page[] }[]>(() =>
    [
      {
        name: 'Operate',
        isOffered: true,
        pages: [
          { name: 'Start', link: '/', words: 'home alarms status' },
          { name: 'Targets', link: '/targets' },
          { name: 'Workflows', link: '/workflows' },
          { name: 'Approvals', link: '/approvals', words: 'approve requests' },
          { name: 'Loops', link: '/loops', words: 'control' },
          { name: 'History', link: '/history', words: 'transactions undo rollback' },
          { name: 'Changes', link: '/changes', words: 'review commit', isUnlisted: true },
          { name: 'Change password', link: '/password', isUnlisted: true },
        ],
      },
      {
        name: 'Who may do what',
        isOffered: this.session.mayAudit(),
        pages: [
          { name: 'People', link: '/people', words: 'users service accounts tokens' },
          { name: 'Roles', link: '/roles', words: 'rights permissions' },
          { name: 'Audit', link: '/audit', words: 'log' },
        ],
      },
      {
        name: 'This server',
        isOffered: this.session.isAdministrator(),
        pages: [
          { name: 'Models', link: '/models', words: 'yang' },
          { name: 'Credentials', link: '/credentials', words: 'secrets logins keys' },
          { name: 'Git', link: '/git', words: 'repositories' },
          { name: 'Plugin hosts', link: '/plugins' },
          { name: 'Nodes', link: '/nodes', words: 'cluster leader' },
          { name: 'Backup and settings', link: '/server', words: 'version' },
          { name: 'New target', link: '/new-target', words: 'add', isUnlisted: true },
          { name: 'New model', link: '/new-model', words: 'add yang', isUnlisted: true },
        ],
      },
    ].filter(group => group.isOffered),
  );

  /** Those that have a word beginning with each word of the text. */
  find(text: string): Page[] {
    const wordsOf = (all: string) => all.toLowerCase().split(/\s+/).filter(Boolean);
    const general = this.groups().flatMap(({ name, pages }) => pages.map(page => ({ about: name, ...page })));
    const wanted = wordsOf(text);
    return [...this.ofTarget(), ...general].filter(
      ({ name, words = '' }) => wanted.length && wanted.every(one => wordsOf(`${name} ${words}`).some(word => word.startsWith(one))),
    );
  }
}
