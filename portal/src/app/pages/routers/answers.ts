import type { DeviceSource } from '../../api/devices';

/** This stands in place of the name of stored credentials. No credentials can have this name. */
export const NEW_LOGIN = '(new)';

export const FIRST_ANSWERS = {
  source: 'address' as 'address' | 'file',
  address: '',
  name: '',
  sheet: '',
  skips: false,
  updates: false,
  protocol: 'netconf' as 'netconf' | 'gnmi' | 'plain-gnmi',
  port: '',
  profile: '',
  proxy: '',
  credentials: NEW_LOGIN,
  /** Stored credentials that the new login replaces, to add pins to them. */
  extended: '',
  username: '',
  password: '',
  ca: '',
  /** Name and version; empty to take it from the device or the file. */
  model: '',
  modules: '',
  others: '',
  may: 'observe' as 'observe' | 'manage',
  ours: 'imported' as 'imported' | 'set',
};

export type Answers = typeof FIRST_ANSWERS;

export function hasNewLogin({ protocol, credentials }: Answers): boolean {
  return protocol !== 'plain-gnmi' && credentials === NEW_LOGIN;
}

export function modulesOf({ modules }: Answers): string[] {
  return modules.split(/[\s,]+/).filter(Boolean);
}

/** The settings that decide how a device is reached. */
function connectionOf({ protocol, credentials, profile, proxy }: Answers) {
  return {
    protocol: protocol === 'netconf' ? 'netconf' : 'gnmi',
    tls: protocol === 'plain-gnmi' ? false : undefined,
    credentials: protocol === 'plain-gnmi' || credentials === NEW_LOGIN ? undefined : credentials || undefined,
    profile: profile || undefined,
    proxy: proxy || undefined,
  };
}

/** @param suggested settings that follow from a gNMI router's Capabilities; all that the person has chosen comes first */
export function sourceOf(
  answers: Answers,
  file: File | undefined,
  columns: Record<string, string>,
  suggested: object = {},
): DeviceSource | undefined {
  const [model, version] = answers.model.split(' ');
  const port = answers.source === 'file' ? answers.port.trim() : '';
  const chosen = pairs({ ...connectionOf(answers), model, version, port, 'observe-only': answers.may === 'observe' });
  const fallbacks =
    Object.entries(suggested)
      .map(pair => pair.join('='))
      .join() || undefined;
  const query = { defaults: [chosen, answers.others.trim()].filter(Boolean).join(), fallbacks, 'map-names': true };
  if (answers.source === 'address') {
    const address = answers.address.trim();
    return address ? { query: { ...query, address, name: answers.name.trim() || address } } : undefined;
  }
  const options = {
    columns: pairs(columns),
    sheet: answers.sheet || undefined,
    'skip-without-address': answers.skips,
    update: answers.updates,
  };
  return file && { file, query: { ...query, ...options } };
}

function pairs(values: Record<string, string | boolean | undefined>): string {
  return Object.entries(values)
    .filter(([, value]) => value !== undefined && value !== '')
    .map(pair => pair.join('='))
    .join();
}

/** The family of modules that the answers ask for, where a vendor has several. Without one, the server takes the usual family. */
export function familyOf(answers: Answers): 'openconfig' | 'all' | undefined {
  const modules = modulesOf(answers);
  if (!modules.length) return undefined;
  return modules.every(name => name.includes('openconfig')) ? 'openconfig' : 'all';
}
