import { Component, computed, inject, input, resource, Signal } from '@angular/core';
import { Authority, Git } from '../api/git';
import { parsePath, Path } from '../model/path';

export interface Ownership {
  repository: NonNullable<Authority['repository']>;
  rule: Authority['rules'][number];
  override?: Authority['overrides'][number];
}

/** Whether a place, in which a list without keys is all its entries, is a node or lies above it. */
function covers(place: string, path: Path): boolean {
  return parsePath(place).every(({ name, keys }, index) => {
    const step = path.at(index);
    return step?.name.split(':').at(-1) === name && Object.entries(keys).every(([key, value]) => step.keys[key] === value);
  });
}

/** Who owns a node; nothing where the target is in no repository, so that Trimtab owns all of it. */
export function ownership(target: Signal<string>, path: Signal<Path>): Signal<Ownership | undefined> {
  const git = inject(Git);
  const authority = resource({
    params: () => ({ target: target(), version: git.version() }),
    loader: ({ params }) => git.authority(params.target),
  });
  return computed(() => {
    if (!authority.hasValue()) return undefined;
    const { repository, rules, overrides } = authority.value();
    const rule = rules.find(one => covers(one.path, path()));
    const override = rule?.owner === 'git' ? overrides.find(one => covers(one.path, path())) : undefined;
    return repository && rule && { repository, rule, override };
  });
}

const NAMES = { git: 'Git', trimtab: 'Trimtab', environment: 'environment' };

/** Marks a value with its owner. */
@Component({
  selector: 'tt-owner',
  template: `@if (text(); as text) {
    <span [title]="'Owner: ' + text">{{ text }}</span>
  }`,
  styles: `
    span {
      margin-left: 8px;
      padding: 0 6px;
      border-radius: 4px;
      background: var(--page);
      color: var(--soft);
      font-size: 11.5px;
      font-weight: 400;
      white-space: nowrap;
    }
  `,
})
export class OwnerMark {
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  private readonly owned = ownership(this.target, this.path);
  protected readonly text = computed(() => {
    const owned = this.owned();
    return owned && NAMES[owned.rule.owner] + (owned.override ? ', overridden' : owned.rule.latched ? ', latched' : '');
  });
}
