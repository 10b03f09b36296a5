import { Component, inject, resource } from '@angular/core';
import { Configurations } from '@portal/api/configurations';
import { Events, isAbout } from '@portal/api/events';
import { Rights } from '@portal/api/rights';
import { SYSTEM } from '@portal/api/targets';
import { entryOf, parsePath, Path } from '@portal/model/path';
import { GroupNote } from '@portal/ui/group-note';
import { latest } from '@portal/ui/latest';
import { PlaceLink } from '@portal/ui/place-link';
import { ProblemNote } from '@portal/ui/problem-note';
import { renewal } from '@portal/ui/renewal';

interface Rule {
  name: string;
  'all-targets'?: unknown;
  target?: string[];
  path?: string[];
  'approver-group': string[];
}

const RULES = parsePath('/system/approvals/rule');

/** The approval rules that are in effect, for those who may read them. */
@Component({
  selector: 'tt-rules-card',
  imports: [GroupNote, PlaceLink, ProblemNote],
  template: `
    @if (rules.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="rules.reload()" />
    } @else if (shown()?.length) {
      <section class="card stack">
        <h2>Rules</h2>
        @for (rule of shown(); track rule.name) {
          <div>
            <tt-place-link [target]="system" [path]="placeOf(rule)">{{ rule.name }}</tt-place-link>
            <p class="soft">{{ inWords(rule) }}</p>
            <tt-group-note [groups]="rule['approver-group']" [targets]="rule.target ?? []" [isForAllTargets]="!!rule['all-targets']" />
          </div>
        }
      </section>
    }
  `,
  styles: '.card, tt-problem { margin-top: 16px; overflow-wrap: anywhere; }',
})
export class RulesCard {
  private readonly configurations = inject(Configurations);
  private readonly rights = inject(Rights);
  protected readonly system = SYSTEM;
  protected readonly rules = resource({
    loader: async ({ abortSignal }) =>
      (await this.rights.access('read', SYSTEM, RULES)) === 'all'
        ? (await this.configurations.list<Rule>(SYSTEM, RULES, {}, abortSignal)).entries
        : [],
  });
  protected readonly shown = latest(this.rules);

  constructor() {
    inject(Events).on(isAbout(SYSTEM), renewal(this.rules));
  }

  protected placeOf({ name }: Rule): Path {
    return entryOf(RULES, ['name'], { name });
  }

  protected inWords(rule: Rule): string {
    const targets = [...(rule['all-targets'] ? ['all targets'] : []), ...(rule.target ?? [])].join(', ');
    return `Changes of ${rule.path ? `${rule.path.join(', ')} in ` : ''}${targets} need a member of ${rule['approver-group'].join(' or ')}.`;
  }
}
