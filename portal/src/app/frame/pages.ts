import { computed, inject, Injectable, resource, signal } from '@angular/core';
import { FEATURE_MENU } from '@features';
import START_UP from '@settings';
import { MANUAL } from '../api/manual';
import { Session } from '../api/session';
import { Rights } from '../api/rights';
import { FoundNode, Schemas } from '../api/schemas';
import { SYSTEM, Targets } from '../api/targets';
import { label } from '../model/names';
import { nameOf } from '../model/objects';
import { Place } from './place';

export interface Page {
  name: string;
  link: string;
  query?: { path?: string };
  /** Outside the portal; it takes the place of the link. */
  href?: string;
  /** Other words by which people look for it. */
  words?: string;
  /** What it belongs to. */
  about?: string;
  /** Whether only the search leads to it. */
  isUnlisted?: boolean;
}

const SETTINGS_MAX = 1000;
/** Each model that is searched is a request. */
const MODELS_MAX = 8;

function setting(path: string): Pick<Page, 'link' | 'query'> {
  return { link: `/targets/${SYSTEM}`, query: { path } };
}

/** Without a manual, the page of the server says where to find it. */
function inManual(page: string): Pick<Page, 'link' | 'href'> {
  return { link: '/server', href: MANUAL && MANUAL + page };
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[^\s()_-]+/g) ?? [];
}

/** Those that have a word beginning with each word of the text. */
function matching(pages: Page[], text: string): Page[] {
  const wanted = wordsOf(text);
  return pages.filter(
    ({ name, words = '' }) => wanted.length && wanted.every(one => wordsOf(`${name} ${words}`).some(word => word.startsWith(one))),
  );
}

/** A setting is on the page of the outermost list around it, else on its own or that of its container. */
function pageOfSetting(target: string, node: FoundNode): Page {
  const names = node.path.split('/').slice(target === SYSTEM ? 2 : 1);
  const above = (path: string) => path.slice(0, path.lastIndexOf('/'));
  const path = node.keys.length ? above(node.keys[0]) : node['has-members'] ? node.path : above(node.path);
  const about = [nameOf(target), ...names.slice(0, -1).map(label)].join(' / ');
  return {
    name: node.title ?? label(names.at(-1) ?? 'Server settings'),
    about,
    words: names.join(' ').replaceAll('-', ' '),
    link: `/targets/${target}`,
    query: { path },
  };
}

/** The pages that this person is offered, for the menu and the search. */
@Injectable({ providedIn: 'root' })
export class Pages {
  private readonly session = inject(Session);
  private readonly rights = inject(Rights);
  private readonly schemas = inject(Schemas);
  private readonly targets = inject(Targets);
  private readonly place = inject(Place);
  /** All that the server's own model has, for those who may read it. */
  private readonly settings = resource({
    params: () => this.session.person() ?? undefined,
    loader: async () => {
      if ((await this.rights.access('read', SYSTEM)) !== 'all') return [];
      return (await this.schemas.nodes(await this.targets.get(SYSTEM), { limit: SETTINGS_MAX })).map(node => pageOfSetting(SYSTEM, node));
    },
  });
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
          { name: 'Services', link: '/services', words: 'catalogue order instances' },
          { name: 'Workflows', link: '/workflows' },
          { name: 'Approvals', link: '/approvals', words: 'approve requests second person four eyes' },
          ...FEATURE_MENU,
          { name: 'History', link: '/history', words: 'transactions undo rollback' },
          { name: 'Changes', link: '/changes', words: 'review commit', isUnlisted: true },
          { name: 'Change password', link: '/password', isUnlisted: true },
          { name: 'Manual', ...inManual(''), words: 'help docs documentation tutorials', isUnlisted: true },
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
          { name: 'Dials', ...setting('/system/telemetry/dial'), words: 'measurements prometheus telemetry' },
          { name: 'Alarm rules', ...setting('/system/alarms/rule'), words: 'thresholds' },
          { name: 'Alarm routes', ...setting('/system/alarms/route'), words: 'notifications mail webhook alertmanager' },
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

  /** The pages and the server's own settings that match a text. */
  find(text: string): Page[] {
    const general = this.groups().flatMap(({ name, pages }) => pages.map(page => ({ about: name, ...page })));
    return matching([...this.ofTarget(), ...general, ...(this.settings.hasValue() ? this.settings.value() : [])], text);
  }

  /** The settings of the models in use, and those that the server reads at its start. */
  async findSettings(text: string): Promise<Page[]> {
    const startUp = START_UP.map(({ name, anchor }) => ({
      name,
      about: 'Start-up setting',
      words: 'trimtab', // as its variable begins
      ...inManual(`reference/settings.html#${anchor}`),
    }));
    const ofModels = await this.settingsOfModels(text).catch(() => []);
    return matching([...ofModels, ...(this.session.isAdministrator() ? startUp : [])], text);
  }

  /** Each leads to the target that was looked at last, else to the first one of its model. */
  private async settingsOfModels(text: string): Promise<Page[]> {
    const targets = (await this.targets.list()).filter(({ name }) => name !== SYSTEM);
    const found = [...Map.groupBy(targets, ({ model }) => model).values()].slice(0, MODELS_MAX).map(async same => {
      const target = same.find(({ name }) => name === this.place.at()?.target) ?? same[0];
      const nodes = await this.schemas.nodes(target, { q: text, kind: 'setting', limit: 20 });
      return nodes.map(node => pageOfSetting(target.name, node));
    });
    return (await Promise.all(found)).flat();
  }
}
