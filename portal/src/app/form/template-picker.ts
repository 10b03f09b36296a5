import { Component, computed, inject, input, signal } from '@angular/core';
import { Configurations } from '../api/configurations';
import { Schemas } from '../api/schemas';
import { Basket } from '../api/basket';
import { entryOf, near, Path } from '../model/path';
import { keysOf } from '../model/schema';
import { Attempt } from '../ui/attempt';
import { ProblemNote } from '../ui/problem-note';
import { draftOf, isMany, settled } from './draft';
import { isSet } from './folding';
import { take } from './merge';
import { NodeDocument } from './node-document';
import { PickControl } from './pick-control';
import { FIELD_PREFIX } from './surroundings';

/** They tell about the template itself. */
const LABELS = ['display-name', 'name', 'title', 'description'];

/** Fills the form of a new entry with the values that a template has under the same names. */
@Component({
  selector: 'tt-template-picker',
  imports: [PickControl, ProblemNote],
  template: `
    <label [attr.for]="id">Begin from a template</label>
    <tt-pick-control [id]="id" placeholder="None" [target]="target()" [path]="list()" [isList]="true" (picked)="begin($event)" />
    <p class="soft small" role="status">{{ said() }}</p>
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
  `,
  styles: ':host { display: grid; gap: 4px; } label { font-weight: 550; }',
  host: { class: 'card' },
})
export class TemplatePicker {
  private readonly configurations = inject(Configurations);
  private readonly schemas = inject(Schemas);
  private readonly basket = inject(Basket);
  readonly document = input.required<NodeDocument>();
  readonly target = input.required<string>();
  /** The list of the new entry. */
  readonly path = input.required<Path>();
  /** That of the templates, without keys. */
  readonly templates = input.required<string>();

  protected readonly id = `${inject(FIELD_PREFIX)}:template`;
  protected readonly list = computed(() => near(this.templates(), this.path()));
  protected readonly attempt = new Attempt();
  protected readonly said = signal('Its values fill the fields below.');
  /** The keys that the last template has filled: the next one leaves nothing of it. */
  private filled: string[] = [];

  protected async begin(name: string): Promise<void> {
    await this.attempt.run(async () => {
      const { layout, draft } = this.document();
      const [key] = keysOf(await this.schemas.at(this.target(), this.list()));
      const query = { defaults: false, content: 'config', ...this.basket.view() };
      const template = draftOf(layout, await this.configurations.get(this.target(), entryOf(this.list(), [key], { [key]: name }), query));
      const fields = layout.parts
        .flatMap(part => part.fields)
        .filter(field => !field.isKey && !field.repeats && !field.schema['x-yang-secret'] && !LABELS.includes(field.key));
      const next = structuredClone(draft());
      for (const field of fields.filter(one => isSet(one, template) || this.filled.includes(one.key))) {
        take(next, template, { group: isMany(field) ? 'lists' : 'text', key: field.key });
      }
      this.filled = fields.filter(field => isSet(field, template)).map(field => field.key);
      draft.set(settled(layout, next));
      this.said.set(`Took ${this.filled.length} ${this.filled.length === 1 ? 'value' : 'values'} from ${name}. You can change them below.`);
    });
  }
}
