import { Component, inject, input, resource } from '@angular/core';
import { Bulk, Question } from '../../api/bulk';
import { Problem } from '../../api/problem';
import { Schemas } from '../../api/schemas';
import { isDevice, Target, Targets } from '../../api/targets';
import { gridColumns } from '../../model/grid';
import { someNames } from '../../model/names';
import { parsePath, schemaPath } from '../../model/path';
import { MessagePipe } from '../../ui/message-pipe';
import { ProblemNote } from '../../ui/problem-note';
import { defaultsAt } from '../../ui/view';
import { ModelMatches, Table } from './model-matches';

/** Each model takes two requests. */
const MODELS_MAX = 30;

/** The answer to a question over many targets. Models with the same columns share a grid. */
@Component({
  selector: 'tt-matches',
  imports: [MessagePipe, ModelMatches, ProblemNote],
  template: `
    @if (found.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="found.reload()" />
    } @else if (found.value(); as all) {
      @for (some of all.unchecked; track some.reason) {
        <p class="wrong">Not checked on {{ someNames(some.targets) }}: {{ some.reason | message }}.</p>
      }
      @for (table of all.tables; track table) {
        <tt-model-matches [table]="table" [isOneOfSeveral]="all.tables.length > 1" [isCurrent]="isCurrent()" />
      } @empty {
        <p role="status"><strong>Nothing matches.</strong></p>
      }
      @if (all.isCut) {
        <p class="wrong">The targets have more than {{ modelsMax }} models, and the others are not shown. Select fewer targets.</p>
      }
    } @else {
      <p class="soft">Waiting for the answer.</p>
    }
  `,
  styles: 'p, tt-problem { margin-top: 16px; overflow-wrap: anywhere; }',
})
export class Matches {
  private readonly bulk = inject(Bulk);
  private readonly schemas = inject(Schemas);
  private readonly targets = inject(Targets);
  readonly question = input.required<Question>();
  /** False while the form has another question, which an action would ignore. */
  readonly isCurrent = input.required<boolean>();

  protected readonly someNames = someNames;
  protected readonly modelsMax = MODELS_MAX;
  protected readonly found = resource({
    params: () => this.question(),
    loader: async ({ params, abortSignal }) => {
      const { rows, columns, unchecked = [] } = await this.bulk.page({ ...params, limit: 1, count: false }, abortSignal);
      if (!rows.length) return { unchecked, tables: [], isCut: false };
      const samples = await this.samples(params.selector, abortSignal);
      const unclear: typeof unchecked = [];
      const tables = await Promise.all(
        samples.slice(0, MODELS_MAX).map(sample =>
          this.tableOf(sample, params, columns).catch((error: unknown) => {
            // The path may be ambiguous in one model, and clear in the others.
            const { status, message } = Problem.from(error);
            if (status !== 400) throw error;
            unclear.push({ targets: [`the model ${sample.model}`], reason: message });
            return [];
          }),
        ),
      );
      const alike = Map.groupBy(tables.flat(), ({ question }) => question.fields);
      const merged = [...alike.values()].map(all => {
        const models = all.flatMap(({ models }) => models);
        return { ...all[0], models, question: { ...all[0].question, selector: narrowed(params.selector, 'in', models) } };
      });
      return { unchecked: unclear, tables: merged, isCut: samples.length > MODELS_MAX };
    },
  });

  /** One target of each model. */
  private async samples(selector: string | undefined, signal: AbortSignal): Promise<Target[]> {
    const samples: Target[] = [];
    while (samples.length <= MODELS_MAX) {
      const seen = samples.map(({ model }) => model);
      const { entries } = await this.targets.select({ selector: narrowed(selector, 'notin', seen), limit: 1 }, signal);
      if (!entries.length) break;
      samples.push(entries[0]);
    }
    return samples;
  }

  /** None for a model that lacks the list. */
  private async tableOf(sample: Target, question: Question, asked: string[]): Promise<Table[]> {
    const path = parsePath(question.path);
    try {
      const schema = await this.schemas.get(sample, schemaPath(path));
      const grid = question.fields ? gridColumns(path, schema, asked) : gridColumns(path, schema, [], asked);
      // Another version may lack a leaf that nobody has asked for.
      const fields = grid.leaves.map(({ key }) => (asked.includes(key) ? key : `${key}?`)).join(',') || undefined;
      return [
        {
          question: { ...question, fields, ...defaultsAt(isDevice(sample) && !question.devices && !question.archive) },
          models: [sample.model],
          target: sample.name,
          name: path.at(-1)?.name ?? 'target',
          schema,
          grid,
        },
      ];
    } catch (error) {
      if (Problem.from(error).status !== 404) throw error;
      return [];
    }
  }
}

function narrowed(selector: string | undefined, how: 'in' | 'notin', models: string[]): string {
  const parts = [selector === '*' ? '' : selector, models.length ? `trimtab/model ${how} (${models.join(',')})` : ''];
  return parts.filter(Boolean).join(',') || '*';
}
