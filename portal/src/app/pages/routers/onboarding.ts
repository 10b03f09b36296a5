import { inject, Injectable, signal } from '@angular/core';
import { Operation } from '../../api/change-sets';
import { Configurations } from '../../api/configurations';
import { Devices, entryOperation, HostKey, NewDevice } from '../../api/devices';
import { Models } from '../../api/models';
import { Problem } from '../../api/problem';
import { CREDENTIALS, SYSTEM } from '../../api/targets';
import { Trials } from '../../api/trials';
import { KNOWN_HOSTS } from '../../model/known-hosts';
import { entryOf, parsePath, Path } from '../../model/path';
import { Answers, hasNewLogin } from './answers';
import { inParallel } from './in-parallel';

const VERSION = '1.0.0';
const PROBED_MAX = 3;
const LOGIN_FILES = ['username', 'password', KNOWN_HOSTS];
/** Modules that unrelated models share. */
const COMMON = /-(types|extensions)$|^iana-/;

export interface KeyResult {
  name: string;
  key?: HostKey;
  failure?: string;
}

interface LoginState {
  description?: string;
  state?: { file?: string[]; 'known-hosts'?: string; 'hidden-by-folder'?: boolean };
}

/** Prepares the login and the model of new routers. Each guide has its own instance, so a second try stores nothing twice. */
@Injectable()
export class Onboarding {
  private readonly devices = inject(Devices);
  private readonly models = inject(Models);
  private readonly trials = inject(Trials);
  private readonly configurations = inject(Configurations);
  private readonly fetched = new Map<string, string>();
  /** The credentials that this guide has made, and may overwrite. */
  private created = '';

  readonly storedLogin = signal('');
  readonly step = signal('');
  readonly notes = signal<string[]>([]);

  logins(): Promise<string[]> {
    return this.names(CREDENTIALS);
  }

  async login(name: string): Promise<LoginState> {
    const path = entryOf(CREDENTIALS, ['name'], { name });
    const login = await this.configurations.get<LoginState>(SYSTEM, path, { content: 'all' });
    if (!login.state) throw Problem.local(`The host keys of ${name} cannot be read yet. Try again.`);
    return login;
  }

  proxies(): Promise<string[]> {
    return this.names(parsePath('/system/proxies/proxy'));
  }

  private async names(list: Path): Promise<string[]> {
    const all = await this.configurations.find(SYSTEM, list, { content: 'all', fields: 'name' });
    return (all as { name: string }[] | undefined)?.map(one => one.name) ?? [];
  }

  /** Fails if no router answers. */
  async hostKeys(routers: NewDevice[]): Promise<KeyResult[]> {
    const results: KeyResult[] = [];
    await inParallel(routers, async ({ name, connection }) => {
      this.step.set(`Reading host keys: ${results.length} of ${routers.length}…`);
      try {
        results.push({ name, key: await this.devices.hostKey(connection) });
      } catch (error) {
        results.push({ name, failure: Problem.from(error).message });
      }
    });
    if (results.every(one => one.failure)) throw Problem.local(results[0].failure!);
    return results.sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
  }

  /** gNMI names a device's modules, but has no way to download them. */
  async matchingModel(answers: Answers, routers: NewDevice[]): Promise<{ model: string; reason: string }> {
    const { router, modules } = await this.probe(answers, routers, [], true);
    const [best] = (await this.models.list())
      .filter(model => model.name !== SYSTEM)
      .map(({ name, version, modules: all }) => {
        const own = all.filter(one => !COMMON.test(one.name));
        return { model: `${name} ${version}`, size: own.length, shared: own.filter(one => modules.includes(one.name)).length };
      })
      .reverse()
      .sort((one, other) => other.shared - one.shared || one.size - other.size);
    if (!best?.shared) {
      throw Problem.local(
        `${router.name} answers, but no model here has its modules. gNMI cannot download them. Add the vendor's YANG files as a model, or choose a model.`,
      );
    }
    const share = best.shared === best.size ? 'all its' : `${best.shared} of its ${best.size}`;
    return { model: best.model, reason: `${router.name} has ${share} modules` };
  }

  /** Stores a new login after a router has accepted it, and fetches the model. Returns the answers with their names. */
  async prepare(answers: Answers, routers: NewDevice[], keys: KeyResult[], fetchesModel: boolean): Promise<Answers> {
    // A list with a stored login and a known model can be added while its routers are offline.
    if (!routers.length || (answers.source === 'file' && !hasNewLogin(answers) && !fetchesModel)) return answers;
    const { router } = await this.probe(answers, routers, keys, fetchesModel);
    let { credentials } = answers;
    if (hasNewLogin(answers)) {
      const fresh = await this.newLogin(answers, router, keys);
      const login = (answers.extended && (await this.extension(answers.extended, fresh.files))) || fresh;
      await this.devices.commit(login.operation, `Store the credentials ${login.name}`);
      this.note(`The login is stored as the credentials ${login.name}.`);
      credentials = login.name;
      if (login === fresh) this.created = login.name;
      this.storedLogin.set(login.name);
    }
    const model = fetchesModel ? await this.fetchModel(router, credentials, answers.modules) : answers.model;
    return { ...answers, credentials, model };
  }

  note(...texts: string[]): void {
    this.notes.update(notes => [...new Set([...notes, ...texts])]);
  }

  /** Finds a router that accepts the login. Nothing is stored. */
  private async probe(
    answers: Answers,
    routers: NewDevice[],
    keys: KeyResult[],
    needsModel: boolean,
  ): Promise<{ router: NewDevice; modules: string[] }> {
    const anyModel = (await this.models.list()).find(one => one.name !== SYSTEM);
    const login = hasNewLogin(answers) ? await this.newLogin(answers, routers[0], keys) : undefined;
    const silent = new Set(keys.filter(one => one.failure).map(one => one.name));
    const failures: string[] = [];
    for (const router of routers.filter(one => !silent.has(one.name)).slice(0, PROBED_MAX)) {
      this.step.set(`Logging in to ${router.name}…`);
      const connection = { ...router.connection, ...(login && { credentials: login.name }) };
      const target = entryOperation('create', 'target', router.name, { model: anyModel?.name, version: anyModel?.version, connection });
      const {
        outcome,
        message,
        modules = [],
      } = await this.trials.connection(router.name, { protocol: 'gnmi' }, login ? [login.operation, target] : [target]);
      // Where a new target needs an approval, the server tests nothing.
      if (outcome === 'not-tried' && needsModel) {
        throw Problem.local('New routers need a review here, and are not contacted before it. Choose their model yourself.');
      }
      if (outcome === 'ok' || outcome === 'not-tried') return { router, modules };
      failures.push(login ? message.replace(` of the credentials '${login.name}'`, '') : message); // they are not stored yet
    }
    throw Problem.local([...new Set(failures)].join(' '));
  }

  private async newLogin({ username, password, ca, protocol, extended }: Answers, router: NewDevice, keys: KeyResult[]) {
    const name = this.created || freeName(router.name, await this.logins());
    const kept = extended ? (await this.login(extended)).state?.['known-hosts']?.split('\n') : [];
    const hosts = [...new Set([...(kept ?? []), ...keys.flatMap(one => one.key?.['known-hosts'].trim() ?? [])])].join('\n');
    const files = { username, password, known_hosts: hosts || undefined, 'ca.crt': (protocol === 'gnmi' && ca) || undefined };
    return { name, files, operation: entryOperation(this.created ? 'replace' : 'create', 'credential', name, { files }) };
  }

  /** Replaces stored credentials, unless that loses a file or locks their routers out. */
  private async extension(name: string, files: object): Promise<{ name: string; operation: Operation } | undefined> {
    const { description, state } = await this.login(name);
    const operation = entryOperation('replace', 'credential', name, { description, files });
    const others = state?.file?.filter(file => !LOGIN_FILES.includes(file)) ?? [];
    if (!others.length && (await this.isAcceptedByUsers(name, operation))) return { name, operation };
    const reason = others.length ? `they also have ${others.join(', ')}` : 'this login could not be confirmed at a router that uses them';
    this.note(`The credentials ${name} stay as they are: ${reason}.`);
    return undefined;
  }

  private async isAcceptedByUsers(credentials: string, operation: Operation): Promise<boolean> {
    const query = { filter: `connection/credentials = "${credentials}"`, fields: 'name', limit: PROBED_MAX };
    const { entries } = await this.configurations.list<{ name: string }>(SYSTEM, parsePath('/system/targets/target'), query);
    for (const { name } of entries) {
      this.step.set(`Logging in to ${name}…`);
      if ((await this.trials.connection(name, { protocol: 'gnmi' }, [operation])).outcome === 'ok') return true;
    }
    return false;
  }

  private async fetchModel(router: NewDevice, credentials: string, modules: string): Promise<string> {
    const key = JSON.stringify([router.connection['address'], router.connection['port'], router.connection['proxy'], modules]);
    if (!this.fetched.has(key)) {
      this.step.set(`Fetching the model from ${router.name}…`);
      const found = await this.devices.model(
        { ...router.connection, ...(credentials && { credentials }) },
        modules.split(/[\s,]+/).filter(Boolean),
      );
      const equal = await this.models.findEqual(found.model);
      if (equal) {
        this.note(`${router.name} has the modules of the model ${equal.name} ${equal.version}.`, ...found.warnings);
        return `${equal.name} ${equal.version}`;
      }
      const taken = (await this.models.list()).map(one => one.name);
      const name = freeName(router.name.replaceAll('.', '-').replace(/^\d/, 'device-$&'), taken);
      await this.models.add(name, VERSION, found.model);
      this.fetched.set(key, `${name} ${VERSION}`);
      this.note(`The modules of ${router.name} are stored as the model ${name} ${VERSION}.`, ...found.warnings);
    }
    return this.fetched.get(key)!;
  }
}

function freeName(wanted: string, taken: string[]): string {
  const stem = wanted.slice(0, 58);
  let name = stem;
  for (let number = 2; taken.includes(name); number++) name = `${stem}-${number}`;
  return name;
}
