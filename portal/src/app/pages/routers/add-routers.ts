import { Component, computed, inject, linkedSignal, resource, signal } from '@angular/core';
import { debounce, form, FormField } from '@angular/forms/signals';
import { RouterLink } from '@angular/router';
import { Devices } from '../../api/devices';
import { Models } from '../../api/models';
import { Problem } from '../../api/problem';
import { Schemas } from '../../api/schemas';
import { SYSTEM } from '../../api/targets';
import type { Warned } from '../../model/api-types';
import { hostsOf, unpinned } from '../../model/known-hosts';
import { parsePath } from '../../model/path';
import { IDEAS } from '../../model/ideas';
import { AddElsewhere } from '../../ui/add-elsewhere';
import { Attempt } from '../../ui/attempt';
import { latest } from '../../ui/latest';
import { ProblemNote } from '../../ui/problem-note';
import { WarningsNote } from '../../ui/warnings-note';
import { FIRST_ANSWERS, hasNewLogin, NEW_LOGIN, sourceOf } from './answers';
import { ColumnTable } from './column-table';
import { ImportResults } from './import-results';
import { Messages } from './messages';
import { KeyResult, Onboarding } from './onboarding';

const TYPING_MS = 500;

/** Leads from an address or a device list to targets that have their model and their configuration. */
@Component({
  selector: 'tt-add-routers',
  imports: [AddElsewhere, ColumnTable, FormField, ImportResults, Messages, ProblemNote, RouterLink, WarningsNote],
  providers: [Onboarding],
  templateUrl: './add-routers.html',
  styleUrl: './add-routers.scss',
})
export class AddRouters {
  private readonly devices = inject(Devices);
  private readonly api = inject(Models);
  private readonly schemas = inject(Schemas);
  protected readonly onboarding = inject(Onboarding);
  protected readonly ideas = IDEAS;
  protected readonly attempt = new Attempt();
  protected readonly newLogin = NEW_LOGIN;

  protected readonly models = resource({
    loader: async ({ abortSignal }) => (await this.api.list(abortSignal)).filter(one => one.name !== SYSTEM),
  });
  protected readonly logins = resource({ loader: () => this.onboarding.logins().catch(() => []) });
  protected readonly proxies = resource({ loader: () => this.onboarding.proxies().catch(() => []) });
  private readonly schema = resource({
    loader: () => this.schemas.at(SYSTEM, parsePath('/system/targets/target/connection')).catch(() => undefined),
  });
  protected readonly settings = computed(() => Object.keys(this.schema.value()?.properties ?? {}));
  protected readonly profiles = computed(() => this.schema.value()?.properties?.['profile']?.enum ?? []);

  protected readonly answers = signal({ ...FIRST_ANSWERS });
  protected readonly fields = form(this.answers, path => {
    for (const typed of [path.address, path.name, path.sheet, path.port, path.others]) debounce(typed, TYPING_MS);
  });
  protected readonly isFile = computed(() => this.answers().source === 'file');
  protected readonly hasNewLogin = computed((): boolean => hasNewLogin(this.answers()) || this.unpinned().length > 0);
  protected readonly file = signal<File | undefined>(undefined);
  private readonly sheet = computed(() => this.answers().sheet);
  protected readonly columns = linkedSignal({ source: () => [this.file(), this.sheet()], computation: (): Record<string, string> => ({}) });

  private readonly source = computed(() => sourceOf(this.answers(), this.file(), this.columns()), {
    equal: (one, other) => one?.file === other?.file && JSON.stringify(one?.query) === JSON.stringify(other?.query),
  });
  protected readonly preview = resource({
    params: this.source,
    loader: ({ params, abortSignal }) => this.devices.preview(params, abortSignal),
  });
  protected readonly list = latest(this.preview, () => this.source()?.file ?? !this.source());
  private readonly routers = computed(() => this.list()?.targets ?? []);
  private readonly netconfRouters = computed(() => this.routers().filter(one => one.connection['protocol'] === 'netconf'));
  private readonly credentials = computed(() => this.answers().credentials);
  protected readonly stored = resource({
    params: () => (this.credentials() !== NEW_LOGIN && this.credentials()) || undefined,
    loader: async ({ params }) => (await this.onboarding.login(params)).state,
  });
  private readonly knownHosts = computed(() => (this.stored.hasValue() && this.stored.value()['known-hosts']) || '');
  protected readonly pinnedHosts = computed(() => hostsOf(this.knownHosts()));
  /** The routers whose host keys the chosen credentials lack. */
  protected readonly unpinned = computed(() =>
    this.stored.hasValue() && !this.stored.value()['hidden-by-folder'] ? unpinned(this.knownHosts(), this.netconfRouters()) : [],
  );
  private readonly endpoints = computed(() =>
    JSON.stringify(
      this.routers().map(({ name, connection: { protocol, address, port, proxy } }) => [name, protocol, address, port, proxy]),
    ),
  );
  protected readonly keys = linkedSignal({ source: () => [this.endpoints(), this.credentials()], computation: (): KeyResult[] => [] });
  protected readonly match = linkedSignal({
    source: this.endpoints,
    computation: (): { model: string; reason: string } | undefined => undefined,
  });
  /** These are the warnings of a dry run. A second click accepts them. */
  protected readonly warnings = linkedSignal({ source: this.source, computation: (): Warned | undefined => undefined });
  protected readonly done = signal<{ added: number; updated: number; imports: string[] } | undefined>(undefined);

  /** The request that the last attempt has become. */
  protected readonly approval = computed(() => Problem.from(this.attempt.failure()).approval);
  protected readonly isLoginWaiting = computed(() => this.hasNewLogin() && this.routers().length > 0 && !this.onboarding.storedLogin());

  protected readonly hasModelColumn = computed(() => !!this.list()?.columns.some(column => column.field === 'model'));
  private readonly model = computed(() => this.answers().model || (this.hasModelColumn() ? '' : (this.match()?.model ?? '')));
  private readonly lacksModel = computed(() => this.routers().length > 0 && !this.model() && !this.hasModelColumn());
  private readonly lacksKeys = computed(() => this.hasNewLogin() && this.netconfRouters().length > 0 && !this.keys().length);
  protected readonly mustConnect = computed(() => this.lacksKeys() || (this.lacksModel() && !this.netconfRouters().length));

  /** Why the guide cannot go on yet. */
  protected readonly obstacle = computed(() => {
    const [list, { username, password, protocol, ca }] = [this.list(), this.answers()];
    if (!this.source()) return this.isFile() ? 'Choose a file.' : 'Enter an address.';
    if (this.preview.isLoading() || this.stored.isLoading()) return 'Checking…';
    if (!list || this.preview.error() || list.faults.length) return 'Correct the errors in step 1.';
    if (!list.added && !list.updated) return this.isFile() ? 'The file has nothing new.' : 'This router exists already.';
    if (list.targets.some(one => !one.connection['address'])) return 'Pick the column that has the addresses.';
    if (!this.hasNewLogin()) return '';
    if (!list.added)
      return username || password ? 'A new login is only for new routers. Clear it, and change the existing one under Credentials.' : '';
    if (!username || !password) return 'Enter the user and the password.';
    return protocol === 'gnmi' && !ca.trim() ? "Paste the CA certificate, or the router's own if it is self-signed." : '';
  });
  protected readonly action = computed(() => {
    const count = this.routers().length;
    if (this.warnings()) return 'Accept the warnings and commit';
    if (this.keys().length) return count > 1 ? 'Accept the keys and add' : 'Accept the key and add';
    if (!count && this.list()?.updated) return 'Update';
    return count > 1 ? `Add ${count} routers` : 'Add router';
  });

  protected async connect(): Promise<void> {
    await this.attempt.run(async () => {
      if (this.lacksKeys()) this.keys.set(await this.onboarding.hostKeys(this.unpinned().length ? this.unpinned() : this.netconfRouters()));
      else this.match.set(await this.onboarding.matchingModel(this.answers(), this.routers()));
    });
  }

  protected async add(): Promise<void> {
    await this.attempt.run(() => this.commit());
  }

  private async commit(): Promise<void> {
    const asked = this.lacksModel() ? this.netconfRouters() : this.routers();
    const login = this.unpinned().length ? { credentials: NEW_LOGIN, extended: this.credentials() } : {};
    const answers = await this.onboarding.prepare(
      { ...this.answers(), ...login, model: this.model() },
      asked,
      this.keys(),
      this.lacksModel(),
    );
    const source = sourceOf(answers, this.file(), this.columns())!;
    this.onboarding.step.set('Adding…');
    if (!this.warnings()) {
      const plan = await this.devices.add(source, true);
      if (plan.warnings?.length || plan['not-in-effect']?.length) return this.warnings.set(plan);
    }
    const { added, updated } = await this.devices.add(source);
    this.done.set({
      added,
      updated,
      imports: answers.may === 'manage' && answers.ours === 'set' ? [] : this.routers().map(one => one.name),
    });
  }
}
