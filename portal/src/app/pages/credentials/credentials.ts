import { Component, computed, inject, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Basket } from '../../api/basket';
import { Operation } from '../../api/change-sets';
import { Configurations } from '../../api/configurations';
import { KNOWN_CERTIFICATES, KNOWN_HOSTS } from '../../model/known-hosts';
import { child, formatPath, parsePath } from '../../model/path';
import { Attempt } from '../../ui/attempt';
import { Empty } from '../../ui/empty';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { refresh } from '../../ui/refresh';
import { CredentialsForm, Draft, entryOfCredentials } from '../../guide/credentials-form';

interface Stored {
  name: string;
  description?: string;
  state?: { file?: string[]; 'known-hosts'?: string; 'known-certificates'?: string; 'hidden-by-folder'?: boolean };
}

const ALL = parsePath('/system/credentials');
const pathOf = (name: string) => formatPath(child(ALL, 'credential', { name }));

/** The files that are no secret, by their names. */
function pinsOf({ state }: Stored): Partial<Record<string, string>> {
  return { [KNOWN_HOSTS]: state?.['known-hosts'], [KNOWN_CERTIFICATES]: state?.['known-certificates'] };
}

/** The credentials in the store. They can be replaced, and never read. */
@Component({
  selector: 'tt-credentials',
  imports: [CredentialsForm, Empty, Pill, ProblemNote],
  templateUrl: './credentials.html',
  styles: `
    .card,
    tt-problem {
      margin-top: 16px;
    }
  `,
})
export class CredentialsPage {
  private readonly api = inject(Configurations);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  protected readonly attempt = new Attempt();
  protected readonly draft = signal<Draft | undefined>(undefined);
  protected readonly all = resource({
    loader: async () => {
      const found = (await this.api.find('system', ALL, { content: 'all' })) as { credential?: Stored[] } | undefined;
      return (found?.credential ?? []).toSorted((a, b) => a.name.localeCompare(b.name));
    },
  });
  protected readonly pinned = computed(
    () => new Map((this.all.hasValue() ? this.all.value() : []).map(one => [one.name, Object.values(pinsOf(one)).join('\n')])),
  );

  constructor() {
    refresh(() => this.all.reload());
  }

  protected filesOf(one: Stored): string[] {
    return (one.state?.file ?? []).toSorted();
  }

  protected edit(one: Stored = { name: '', state: { file: ['username', 'password'] } }): void {
    const files = this.filesOf(one).map(name => ({ name, text: pinsOf(one)[name] ?? '' }));
    this.draft.set({ name: one.name, description: one.description ?? '', files });
  }

  protected store(draft: Draft): Promise<void> {
    return this.review({ operation: 'replace', target: 'system', path: pathOf(draft.name), value: entryOfCredentials(draft) });
  }

  protected remove({ name }: Stored): Promise<void> {
    return this.review({ operation: 'delete', target: 'system', path: pathOf(name) });
  }

  private async review(operation: Operation): Promise<void> {
    await this.attempt.run(async () => {
      await this.basket.add([operation]);
      await this.router.navigate(['/changes']);
    });
  }
}
