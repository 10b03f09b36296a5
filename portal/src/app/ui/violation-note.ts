import { Component, computed, inject, input, output, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Violation } from '../api/problem';
import { Schemas } from '../api/schemas';
import { sameAs } from '../model/mending';
import { inSentence, label } from '../model/names';
import { named } from '../model/objects';
import { formatPath, objectAround, parsePath, Path } from '../model/path';
import { Mends } from './mends';
import { PlaceLink } from './place-link';

/** A rule that does not hold: which object breaks it, how, and the fields that mend it. The exact path is in the tooltip. */
@Component({
  selector: 'tt-violation',
  imports: [PlaceLink, RouterLink],
  template: `
    <p>
      @if (violation().target && !isHere(place().object)) {
        <span class="soft">{{ place().above }}</span><tt-place-link [target]="violation().target!" [path]="place().object">{{ place().name }}</tt-place-link>
      } @else {
        <b>{{ place().name }}</b>
      }
      @if (place().leaf) {<span>, {{ place().leaf }}</span>}<span>: {{ sentence() }}</span>
    </p>
    @if (mends().length) {
      <p class="small mends">
        <span class="soft">Correct it at</span>
        @for (mend of mends(); track $index) {
          @if (!$first) { <span class="soft">or</span> }
          @if (isHere(mend.object)) {
            <button type="button" class="link" (click)="wanted.emit(mend.key)">{{ mend.label }}</button>
          } @else {
            <a [routerLink]="['/targets', violation().target, 'edit']" [queryParams]="{ path: format(mend.object), field: mend.key }">{{ mend.label }}</a>
          }
        }
      </p>
    }
  `,
  styles: ':host { display: block; overflow-wrap: anywhere; } .mends { display: flex; flex-wrap: wrap; gap: 0 5px; }',
  host: { '[title]': 'violation().path' },
})
export class ViolationNote {
  private readonly schemas = inject(Schemas);
  private readonly finder = inject(Mends);
  readonly violation = input.required<Violation>();
  /** The place of the form that shows it. */
  readonly here = input<Path>();
  /** Somebody wants to go to a field of that form. */
  readonly wanted = output<string>();

  private readonly found = resource({
    params: () => (this.violation().target ? this.violation() : undefined),
    loader: async ({ params: violation }) => {
      const schema = await this.schemas.at(violation.target!, objectAround(parsePath(violation.path)));
      return { schema, mends: await this.finder.of(violation, violation.target!, schema) };
    },
  });
  /** The rule is told without the model, too. */
  private readonly known = computed(() => (this.found.hasValue() ? this.found.value() : undefined));
  protected readonly mends = computed(() => this.known()?.mends ?? []);
  protected readonly place = computed(() => named(this.violation().target ?? '', parsePath(this.violation().path), this.known()?.schema));
  protected readonly sentence = computed(() => inWords(this.violation()));
  protected readonly format = formatPath;

  protected isHere(object: Path): boolean {
    return !!this.here() && formatPath(this.here()!) === formatPath(object);
  }
}

export function inWords(violation: Violation): string {
  const { rule, value, message } = violation;
  const [same, missing] = [sameAs(violation), rule === 'mandatory' && /^'.+' is missing$/.test(message)];
  if (message.startsWith('still refers')) return `still refers to \u201c${value}\u201d, which you delete.`;
  if (rule === 'leafref') return `refers to \u201c${value}\u201d, which does not exist.`;
  if (missing) return 'A value is needed.';
  if (!same?.other) return message;
  const other = inSentence(named('', parsePath(same.other)).name);
  return `The ${other} has the same ${same.keys.map(key => inSentence(label(key.replaceAll('/', ' ')))).join(' and ')}.`;
}
