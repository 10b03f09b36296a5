import { Component, computed, inject, input, linkedSignal, signal } from '@angular/core';
import { form, FormField } from '@angular/forms/signals';
import { RouterLink } from '@angular/router';
import { Devices, HostKey } from '../../api/devices';
import { Models } from '../../api/models';
import { Targets } from '../../api/targets';
import { Attempt } from '../../ui/attempt';
import { ProblemNote } from '../../ui/problem-note';

const VERSION = '1.0.0';

/** Leads from the address and the login of a NETCONF device to a target that has its models and its configuration. */
@Component({
  selector: 'tt-netconf-device',
  imports: [FormField, ProblemNote, RouterLink],
  templateUrl: './netconf-device.html',
  styleUrl: './new-target.scss',
  styles: `
    :host {
      display: grid;
      gap: 8px;
      overflow-wrap: anywhere;
    }
  `,
})
export class NetconfDevice {
  /** Empty while the form has no valid one. */
  readonly name = input.required<string>();
  /** Its name and version; empty for the device's own. */
  readonly model = input.required<string>();
  readonly description = input.required<string>();
  /** The names of the server's credentials. */
  readonly stored = input.required<readonly { value: unknown }[]>();

  private readonly devices = inject(Devices);
  private readonly models = inject(Models);
  private readonly targets = inject(Targets);
  /** What this form has added. Another try goes on from there, and replaces nothing of others. */
  private readonly added = new Set<string>();
  private readonly value = signal({ address: '', port: '830', credentials: '', username: '', password: '', modules: '', observed: false });
  private readonly place = computed(() => `${this.value().address} ${this.value().port}`);
  protected readonly device = form(this.value);
  protected readonly attempt = new Attempt();
  protected readonly key = linkedSignal<string, HostKey | undefined>({ source: this.place, computation: () => undefined });
  protected readonly step = signal('');
  protected readonly notes = signal<string[]>([]);
  protected readonly imported = signal('');
  protected readonly isReady = computed(() => {
    const { address, port, credentials, username, password } = this.value();
    return !!(this.name() && address && /^\d+$/.test(port) && (credentials || (username && password))) && !this.attempt.isBusy();
  });

  protected async connect(): Promise<void> {
    const place = this.place();
    this.step.set('Asking for its host key…');
    await this.attempt.run(async () => {
      const key = await this.devices.hostKey(this.value().address, Number(this.value().port));
      if (place === this.place()) this.key.set(key);
    });
  }

  protected async import(): Promise<void> {
    const name = this.name();
    const { address, port, credentials: stored, username, password, modules, observed } = this.value();
    const files = { username, password, known_hosts: this.key()?.['known-hosts'] };
    const connection = {
      protocol: 'netconf',
      address,
      port: Number(port),
      credentials: stored || name,
      drift: 'report',
      ...(observed ? { 'observe-only': true } : {}),
    };
    const [model, version] = this.model() ? this.model().split(' ') : [name.replaceAll('.', '-').replace(/^\d/, 'device-$&'), VERSION];
    await this.attempt.run(async () => {
      this.step.set('Fetching its models…');
      if (!this.added.has(`target ${name}`)) await this.targets.requireFree(name);
      if (!stored) await this.write('credential', name, { files });
      if (!this.model() && !this.added.has(`model ${model} ${address} ${port} ${modules}`)) {
        const found = await this.devices.model(address, connection.port, connection.credentials, modules.split(/[\s,]+/).filter(Boolean));
        this.notes.set(found.warnings);
        await this.models.add(model, version, found.model);
        this.added.add(`model ${model} ${address} ${port} ${modules}`);
      }
      this.step.set('Importing its configuration…');
      await this.write('target', name, { model, version, connection, ...(this.description() ? { description: this.description() } : {}) });
      const left = await this.devices.import(name);
      this.notes.update(notes => [...notes, ...left]);
      this.imported.set(name);
    });
  }

  private async write(list: 'credential' | 'target', name: string, value: unknown): Promise<void> {
    await this.devices.write(this.added.has(`${list} ${name}`) ? 'replace' : 'create', list, name, value);
    this.added.add(`${list} ${name}`);
  }
}
