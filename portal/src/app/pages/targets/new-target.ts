import { Component, effect, inject, input, resource, signal } from '@angular/core';
import { form, FormField, FormRoot, pattern, required } from '@angular/forms/signals';
import { Router, RouterLink } from '@angular/router';
import { Operation } from '../../api/change-sets';
import { Configurations } from '../../api/configurations';
import { Models } from '../../api/models';
import { SYSTEM, TARGET_NAME, Targets } from '../../api/targets';
import { Basket } from '../../api/basket';
import { formatPath } from '../../model/path';
import { AddElsewhere } from '../../ui/add-elsewhere';
import { Attempt } from '../../ui/attempt';
import { ProblemNote } from '../../ui/problem-note';

interface Answers {
  name: string;
  model: string;
  description: string;
  /** Inside the server; empty for none. */
  adapter: string;
  /** That the adapter may call. */
  hosts: string;
  /** Of its backend; empty for none. */
  address: string;
  port: string;
  tls: boolean;
  exclusive: boolean;
}

/** A new target: its name, its model, and how to reach its backend. Everything else is set on its own pages. */
@Component({
  selector: 'tt-new-target',
  imports: [AddElsewhere, FormField, FormRoot, ProblemNote, RouterLink],
  templateUrl: './new-target.html',
  styleUrl: './new-target.scss',
})
export class NewTarget {
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  private readonly api = inject(Models);
  private readonly targets = inject(Targets);
  private readonly configurations = inject(Configurations);
  protected readonly attempt = new Attempt();
  protected readonly models = resource({
    loader: async ({ abortSignal }) => (await this.api.list(abortSignal)).filter(model => model.name !== SYSTEM).reverse(),
  });
  protected readonly adapters = resource({ loader: ({ abortSignal }) => this.targets.adapters(abortSignal) });
  /** The target that this one is a copy of. */
  readonly from = input('');
  private readonly value = signal<Answers>({ name: '', model: '', description: '', adapter: '', hosts: '', address: '', port: '9339', tls: true, exclusive: false });
  protected readonly target = form(
    this.value,
    path => {
      required(path.name, { message: 'Give it a name.' });
      pattern(path.name, TARGET_NAME.pattern, { message: TARGET_NAME.rule });
      required(path.model, { message: 'Choose what kind of thing it is.' });
      pattern(path.port, /^[1-9]\d{0,4}$/, { message: 'A port is a number from 1 to 65535.' });
    },
    { submission: { action: field => this.add(field().value()) } },
  );

  constructor() {
    effect(() => {
      if (this.from()) void this.takeModel(this.from());
    });
  }

  private async takeModel(from: string): Promise<void> {
    await this.attempt.run(async () => {
      const { model, version } = await this.targets.get(from);
      this.value.update(value => ({ ...value, model: `${model} ${version}` }));
    });
  }

  private async add({ name, model, description, adapter, hosts, address, port, tls, exclusive }: Answers): Promise<void> {
    const [kind, version] = model.split(' ');
    const path = formatPath([...['system', 'targets'].map(step => ({ name: step, keys: {} })), { name: 'target', keys: { name } }]);
    await this.attempt.run(async () => {
      const connection = { address, port: Number(port), tls, exclusive };
      const host = hosts.split(/[\s,]+/).filter(Boolean);
      const backend = adapter ? { connection: { adapter }, ...(host.length ? { 'adapter-access': { host } } : {}) } : address ? { connection } : {};
      const value = { model: kind, version, ...(description ? { description } : {}), ...backend };
      await this.basket.add([{ operation: 'create', target: SYSTEM, path, value }, ...(await this.copied(name))]);
      await this.router.navigate(['/changes']);
    });
  }

  /** What it takes along. */
  private async copied(target: string): Promise<Operation[]> {
    if (!this.from()) return [];
    const value = await this.configurations.get(this.from(), [], { defaults: false, content: 'config', ...this.basket.view() });
    return [{ operation: 'replace', target, path: '/', value }];
  }
}
