import { Component, computed, inject, input, resource, Signal } from '@angular/core';
import { Authority, OwnedValue, Owners } from '../api/owners';
import { formatPath, parsePath, Path } from '../model/path';
import { PlaceLink } from './place-link';

export interface Ownership {
  /** Nothing where the target is in no repository. */
  repository?: Authority['repository'];
  rule?: Authority['rules'][number];
  /** Of Git or of services. */
  override?: Authority['overrides'][number];
  /** The instances that own it; one that the user may not see has no `instance`. */
  services: { name?: string; why: string; instance?: { target: string; path: Path; keys: string } }[];
  /** Whether services own all of it, and people nothing. */
  isOnlyOfServices: boolean;
}

const INSTANCES_MAX = 3;

function servicesOf(values: OwnedValue[]): Ownership['services'] {
  const shares = values.flatMap(value => value.owners ?? []).filter(share => share.owner === 'service' && !share.overruled);
  const distinct = new Map(shares.map(share => [`${share.target} ${share.instance}`, share]));
  return [...distinct.values()].slice(0, INSTANCES_MAX).map(({ name, why, target, instance }) => {
    const path = parsePath(instance);
    return { name, why, instance: target ? { target, path, keys: Object.values(path.at(-1)?.keys ?? {}).join(' ') } : undefined };
  });
}

/** Whether a place, in which a list without keys is all its entries, is a node or lies above it. */
function covers(place: string, path: Path): boolean {
  return parsePath(place).every(({ name, keys }, index) => {
    const step = path.at(index);
    return step?.name.split(':').at(-1) === name && Object.entries(keys).every(([key, value]) => step.keys[key] === value);
  });
}

/** Who owns a node. Its `values` are asked for only in a target where services own something. */
export function ownership(
  target: Signal<string>,
  path: Signal<Path>,
  values: (owners: Owners) => Promise<OwnedValue[]>,
): Signal<Ownership | undefined> {
  const owners = inject(Owners);
  const place = computed(() => formatPath(path()));
  const found = resource({
    params: () => ({ target: target(), place: place(), version: owners.version() }),
    loader: async ({ params }) => {
      const authority = await owners.authority(params.target);
      return { ...authority, values: authority.hasServices ? await values(owners) : [] };
    },
  });
  return computed(() => {
    if (!found.hasValue()) return undefined;
    const { repository, rules, overrides, values } = found.value();
    const rule = repository && rules.find(one => covers(one.path, path()));
    const services = servicesOf(values);
    const override = rule?.owner === 'git' || services.length ? overrides.find(one => covers(one.path, path())) : undefined;
    const isOnlyOfServices =
      services.length > 0 && values.every(value => value.owners?.every(({ owner }) => owner === 'service' || owner === 'loop'));
    return { repository, rule, override, services, isOnlyOfServices };
  });
}

const NAMES = { git: 'Git', trimtab: 'Trimtab', environment: 'environment', service: 'service', loop: 'loop' };

/** Marks a value with its owner. */
@Component({
  selector: 'tt-owner',
  imports: [PlaceLink],
  template: `@for (service of owned()?.services; track $index) {
      <span class="service" [title]="'Owner: ' + service.why">
        @if (service.instance; as instance) {
          <tt-place-link [target]="instance.target" [path]="instance.path">service {{ instance.keys }}</tt-place-link>
        } @else {
          a service
        }
        {{ owned()?.override ? '(overridden)' : '' }}
      </span>
    }
    @if (text(); as text) {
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
    .service {
      display: inline-block;
      overflow-wrap: anywhere;
      white-space: normal;
    }
  `,
})
export class OwnerMark {
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  /** A list whose marks share one request. */
  readonly scope = input<Path>();
  protected readonly owned = ownership(this.target, this.path, async owners => {
    const value = await owners.value(this.target(), this.path(), this.scope());
    return value ? [value] : [];
  });
  protected readonly text = computed(() => {
    const owned = this.owned();
    if (!owned?.rule || owned.isOnlyOfServices) return undefined;
    return NAMES[owned.rule.owner] + (owned.override ? ', overridden' : owned.rule.latched ? ', latched' : '');
  });
}
