import { Component, inject, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import type { components } from '@api';
import { Http, Query } from '../../api/http';
import { Models } from '../../api/models';
import { Problem } from '../../api/problem';
import { url } from '../../api/url';
import { Attempt } from '../../ui/attempt';
import { ProblemNote } from '../../ui/problem-note';
import { WarningsNote } from '../../ui/warnings-note';

const BYTES_MAX = 32 * 1024 * 1024;
const FLAGS = ['map-names', 'skip-without-address', 'update'];

/** A table of devices becomes targets. It is one transaction of its own: a fleet is too large for the changes. */
@Component({
  selector: 'tt-targets-from-file',
  imports: [ProblemNote, WarningsNote],
  templateUrl: './targets-from-file.html',
  styles:
    '.card, tt-problem { margin-top: 16px; } .fields { display: grid; grid-template-columns: repeat(auto-fit, minmax(220px, 1fr)); gap: 16px; align-items: end; } .fields label { display: grid; gap: 4px; min-width: 0; } input { max-width: 100%; }',
})
export class TargetsFromFile {
  private readonly http = inject(Http);
  private readonly router = inject(Router);
  private readonly api = inject(Models);
  private readonly order = signal<{ file: File; query: Query } | undefined>(undefined);

  protected readonly attempt = new Attempt();
  protected readonly models = resource({ loader: ({ abortSignal }) => this.api.list(abortSignal) });
  protected readonly preview = resource({
    params: () => this.order(),
    loader: ({ params: { file, query }, abortSignal }) => this.send(file, { ...query, 'dry-run': true }, abortSignal),
  });

  protected read(form: HTMLFormElement): void {
    const data = new FormData(form);
    const text = (name: string) => (data.get(name) as string).trim();
    const file = data.get('file') as File;
    const named = ['credentials', 'protocol', 'port', 'profile'].filter(text).map(name => `${name}=${text(name)}`);
    const model = text('model') || (text('version') && `version=${text('version')}`);
    const drift = /(^|,)\s*drift=/.test(text('defaults')) ? '' : 'drift=report';
    const defaults = [model, ...named, drift, data.has('observe-only') && 'observe-only=true', text('defaults')].filter(Boolean).join(',');
    const flags = Object.fromEntries(FLAGS.map(name => [name, data.has(name)]));
    this.order.set(
      file.name ? { file, query: { defaults, columns: text('columns'), sheet: text('sheet') || undefined, ...flags } } : undefined,
    );
  }

  protected stored(columns: Record<string, string>): string {
    return Object.entries(columns)
      .map(([heading, field]) => `${heading} as ${field}`)
      .join(', ');
  }

  protected async commit(): Promise<void> {
    const { file, query } = this.order()!;
    await this.attempt.run(async () => {
      try {
        await this.send(file, query);
        await this.router.navigate(['/targets']);
      } catch (error) {
        const { approval } = Problem.from(error);
        if (!approval) throw error;
        await this.router.navigate(['/approvals', approval]);
      }
    });
  }

  private async send(body: File, query: Query, signal?: AbortSignal): Promise<components['schemas']['TargetImport']> {
    if (body.size > BYTES_MAX) throw Problem.local('The file is larger than 32 MiB. Add its devices in parts.');
    const headers = query['dry-run'] ? undefined : { Prefer: 'request-approval' };
    const options = { query, headers, body, signal };
    return (await this.http.send<components['schemas']['TargetImport']>('POST', url('/api/v1/target-imports'), options)).body;
  }
}
