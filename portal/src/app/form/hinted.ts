import { inject, Injectable } from '@angular/core';
import { Basket } from '../api/basket';
import { Operation } from '../api/change-sets';
import { Configurations, Pick } from '../api/configurations';
import { Models } from '../api/models';
import { People } from '../api/people';
import { Roles } from '../api/roles';
import { FoundNode, ModelId, Schemas } from '../api/schemas';
import { Session } from '../api/session';
import { CREDENTIALS, SYSTEM, Targets } from '../api/targets';
import { brief } from '../model/names';
import { hostOf } from '../model/guide';
import { formatPath, parsePath, Path, schemaPath } from '../model/path';
import { relative, valueIn } from '../model/relative';
import { Hint, PathKind, Schema } from '../model/schema';

const VALUES_MAX = 50;
/** Where nothing names a target, the paths of so many of the models in use are offered. */
const MODELS_MAX = 5;

/** A leaf in a form. */
export interface Spot {
  target: string;
  leaf: Path;
  /** What the form holds. */
  typed: Operation[];
}

/** What hints say of a field and YANG cannot: the values to choose from, and units that depend on another field. */
@Injectable({ providedIn: 'root' })
export class Hinted {
  private readonly basket = inject(Basket);
  private readonly configurations = inject(Configurations);
  private readonly models = inject(Models);
  private readonly people = inject(People);
  private readonly roles = inject(Roles);
  private readonly schemas = inject(Schemas);
  private readonly session = inject(Session);
  private readonly targets = inject(Targets);

  /** Those with this text in them; first those whose last step is one of its words. */
  async values(hint: Hint, spot: Spot, text: string): Promise<Pick[]> {
    const words = text.toLowerCase().split(/\s+/);
    const all = await this.all(hint, spot, text);
    const rank = ({ value }: Pick) => (words.some(word => `/${value.toLowerCase()}`.endsWith(word.replace(/^\/?/, '/'))) ? 0 : 1);
    const matching = all.filter(({ value }) => words.every(word => value.toLowerCase().includes(word)));
    return matching.sort((a, b) => rank(a) - rank(b)).slice(0, VALUES_MAX);
  }

  private async all(hint: Hint, spot: Spot, text: string): Promise<Pick[]> {
    switch (hint.pick) {
      case 'supplied':
        return hint.values?.(text.trim().split(/\s+/)[0]) ?? [];
      case 'target':
        return (await this.targets.list()).map(({ name, model }) => ({ value: name, text: model }));
      case 'model':
        return distinct(
          (await this.models.list()).filter(({ name }) => name !== SYSTEM).map(one => ({ value: one.name, text: one.title })),
        );
      case 'version': {
        const [model] = await this.texts(spot, hint['pick-of']);
        return (await this.models.list()).filter(({ name }) => name === model).map(({ version }) => ({ value: version }));
      }
      case 'adapter':
        return (await this.targets.adapters()).map(value => ({ value }));
      case 'role':
        return (await this.roles.list()).map(({ name, description }) => ({ value: name, text: description }));
      case 'user':
        return (await this.users()).map(({ name, description }) => ({ value: name, text: description }));
      case 'group': {
        const members = (await this.users()).flatMap(({ name, groups }) => groups.map(group => ({ name, group })));
        return [...Map.groupBy(members, ({ group }) => group)].map(([value, all]) => ({
          value,
          text: all.length > 3 ? `${all.length} members` : all.map(({ name }) => name).join(', '),
        }));
      }
      case 'credentials': {
        if (!this.session.isAdministrator()) return [];
        const query = { fields: 'name,description', ...this.basket.view() };
        const { entries } = await this.configurations.list<{ name: string; description?: string }>(SYSTEM, CREDENTIALS, query);
        return entries.map(({ name, description }) => ({ value: name, text: description }));
      }
      default:
        return distinct((await this.nodes(hint, spot, text)).map(node => ({ value: node.path, text: brief(node.description) })));
    }
  }

  private async users() {
    return this.session.mayAudit() ? this.people.list('users') : [];
  }

  /** The nodes that a path can name, with these words in their paths. */
  async nodes(hint: Hint, spot: Spot, text: string): Promise<FoundNode[]> {
    const query = { q: text, kind: hint.pick as PathKind, limit: VALUES_MAX };
    return (await Promise.all((await this.modelsOf(hint, spot)).map(model => this.schemas.nodes(model, query)))).flat();
  }

  /** Of the leaf whose path is in the field that the hint names. */
  async units(hint: Hint, spot: Spot): Promise<string | undefined> {
    const leaf = relative(spot.leaf, hint['units-of']!);
    const [path] = await this.texts(spot, hint['units-of']);
    if (!path) return undefined;
    const own = (await this.schemas.at(spot.target, leaf))['x-hint'] ?? {};
    const found = (await this.modelsOf(own, { ...spot, leaf })).map(model =>
      this.schemas.get(model, schemaPath(parsePath(path))).catch((): Schema => ({})),
    );
    return (await Promise.all(found)).map(schema => schema['x-yang-units']).find(Boolean);
  }

  /** The values of the leaf that a way leads to: as the form has them, else as they are in the changes. */
  async texts({ target, leaf, typed }: Spot, way?: string): Promise<string[]> {
    if (!way) return [];
    const other = relative(leaf, way);
    const key = other.at(-2)?.keys[other.at(-1)!.name];
    const { value } = valueIn(typed, other) ?? { value: key ?? (await this.configurations.find(target, other, this.basket.view())) };
    return value === undefined ? [] : [value].flat().map(String);
  }

  /** The proxy that the URL of a field is behind; empty for none. */
  async proxy(spot: Spot, hint: Hint | undefined, url: string): Promise<string> {
    const [proxy = ''] = await this.texts(spot, hint?.calls?.proxy);
    const direct = proxy ? await this.texts(spot, hint?.calls?.['no-proxy']) : [];
    return direct.includes(hostOf(url)?.replace(/:\d+$|[[\]]/g, '') ?? '') ? '' : proxy;
  }

  /** Each once. */
  async modelsInUse(): Promise<ModelId[]> {
    const all = (await this.targets.list()).filter(({ name }) => name !== SYSTEM);
    return [...new Map(all.map(({ model, version }) => [`${model} ${version}`, { model, version }])).values()];
  }

  private async modelsOf(hint: Hint, spot: Spot): Promise<ModelId[]> {
    const names = (await this.texts(spot, hint['pick-of'])).slice(0, MODELS_MAX);
    if (!names.length) return (await this.modelsInUse()).slice(0, MODELS_MAX);
    if (!formatPath(relative(spot.leaf, hint['pick-of']!)).endsWith('/model'))
      return Promise.all(names.map(name => this.targets.get(name)));
    const versions = (await this.models.list()).filter(({ name }) => name === names[0]);
    return versions.map(({ name, version }) => ({ model: name, version })).toReversed();
  }
}

function distinct(all: Pick[]): Pick[] {
  return [...new Map(all.map(pick => [pick.value, pick])).values()];
}
