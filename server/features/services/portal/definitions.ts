import { Operation } from '@portal/api/change-sets';
import { Service } from '@portal/api/services';
import { SYSTEM } from '@portal/api/targets';
import type { Move } from '@portal/model/moves';
import { formatPath } from '@portal/model/path';

/** The files of a service, as `trimtab services add` reads them. The server checks them. */
export interface Folder {
  template: string;
  model: string;
  version: string;
  yang: { name: string; text: string }[];
  moves: Move[];
}

export interface Settings {
  name: string;
  role: string;
  sharedTargets: string[];
  sharedLabels: string[];
}

function entry(list: string, keys: Record<string, string>): { target: string; path: string } {
  return { target: SYSTEM, path: `/system/${list}s${formatPath([{ name: list, keys }])}` };
}

/** The model that a template names at its top level. */
export function modelOf(template: string): { model: string; version: string } | undefined {
  const word = (name: string) => new RegExp(`^["']?${name}["']? *: *["']?([\\w.-]+)`, 'm').exec(template)?.[1];
  const [model, version] = [word('model'), word('version')];
  return model && version ? { model, version } : undefined;
}

/** Adds a service. A new version keeps the settings that are left out, and its offers get the new model. */
export function adding({ template, model, version, yang, moves }: Folder, settings: Settings, present?: Service): Operation[] {
  const { name, role, sharedTargets, sharedLabels } = settings;
  const source = yang.map(file => ({ 'file-name': file.name, text: file.text, implemented: true }));
  const entryOfModel = { title: model, source, ...(moves.length ? { move: moves } : {}) };
  const definition = {
    template,
    ...(role ? { role } : {}),
    ...(sharedTargets.length ? { 'shared-target': sharedTargets } : {}),
    ...(sharedLabels.length ? { 'shared-label': sharedLabels } : {}),
  };
  const migrated = present?.model === model && present.version !== version ? present.offers : [];
  return [
    ...(yang.length ? [{ operation: 'replace' as const, ...entry('model', { name: model, version }), value: entryOfModel }] : []),
    { operation: 'update', ...entry('service', { name }), value: definition },
    ...migrated.map(({ target }) => ({ operation: 'update' as const, ...entry('target', { name: target }), value: { version } })),
  ];
}

/** Adds the target for an enterprise's instances, and lets its administrators and operators change them. */
export function offering({ model, version }: Service, enterprise: string, labels: Record<string, string>): Operation[] {
  const name = `${enterprise}-${model}`;
  const label = Object.entries({ ...labels, enterprise }).map(([key, value]) => ({ name: key, value }));
  const group = [`enterprise-administrator@${enterprise}`, `operator@${enterprise}`];
  return [
    { operation: 'create', ...entry('target', { name }), value: { model, version, label } },
    { operation: 'create', ...entry('binding', { name }), value: { role: 'operator', target: [name], group } },
  ];
}
