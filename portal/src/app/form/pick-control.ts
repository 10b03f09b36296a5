import { Component, computed, ElementRef, inject, Injector, input, model, output, resource, signal, viewChild } from '@angular/core';
import { FormValueControl } from '@angular/forms/signals';
import { MatAutocompleteModule, MatAutocompleteTrigger } from '@angular/material/autocomplete';
import { Operation } from '../api/change-sets';
import { withoutModule } from '../model/names';
import { formatPath, parsePath, Path } from '../model/path';
import { Attempt } from '../ui/attempt';
import { Icon } from '../ui/icon';
import { latest } from '../ui/latest';
import { ProblemNote } from '../ui/problem-note';
import { ENTRY_DIALOG } from './entry-dialog';
import { Offer, Offers, Source } from './offers';
import { EntryKeeper } from './surroundings';
import { Hint } from '../model/schema';

/**
 * A value out of those that the server knows for a leaf, such as the names of the entries that it may refer to; found by typing. An entry that is
 * missing is made in a dialog, so that the form stays as it is.
 */
@Component({
  selector: 'tt-pick-control',
  imports: [Icon, MatAutocompleteModule, ProblemNote],
  template: `
    <input
      #text class="input" autocomplete="off" [id]="id()" [placeholder]="placeholder()" [attr.aria-invalid]="touched() && invalid()"
      [value]="value()" [matAutocomplete]="list" (focus)="prefix.set(''); visits.set(visits() + 1)" (input)="type(text.value)" (blur)="touch.emit(); hint()?.settled?.()"
    />
    <mat-autocomplete #list="matAutocomplete" hideSingleSelectionIndicator [displayWith]="textOf" (optionSelected)="choose($event.option.value)">
      @for (pick of shown()?.values; track pick.value) {
        <mat-option [value]="pick.value">{{ short(pick.value) }} <span class="soft small" [class.below]="pick.value.startsWith('/')">{{ pick.text }}</span></mat-option>
      }
      @if (shown()?.source; as source) {
        <mat-option [value]="source"><span class="new"><tt-icon name="plus" />New {{ source.name }}</span></mat-option>
      }
    </mat-autocomplete>
    @if (hint()?.note?.(); as note) { <p class="soft small" role="status">{{ note }}</p> }
    @if (attempt.failure(); as error) { <tt-problem [error]="error" /> }
  `,
  styles: `
    :host { position: relative; display: block; }
    :host::after { content: ''; position: absolute; top: 13px; right: 9px; padding: 2.5px; border: solid var(--soft); border-width: 0 2px 2px 0; rotate: 45deg; pointer-events: none; }
    input { padding-right: 26px; }
    .below { display: block; margin-bottom: 4px; }
    mat-option { overflow-wrap: anywhere; }
    .new { display: flex; align-items: center; gap: 6px; color: var(--accent); font-weight: 550; }
  `,
})
export class PickControl implements FormValueControl<string> {
  private readonly offers = inject(Offers);
  private readonly injector = inject(Injector);
  private readonly askForEntry = inject(ENTRY_DIALOG);
  private readonly keeper = inject(EntryKeeper, { optional: true });
  private readonly input = viewChild.required<ElementRef<HTMLInputElement>>('text');
  private readonly trigger = viewChild.required(MatAutocompleteTrigger);
  readonly value = model('');
  readonly touched = input(false);
  readonly invalid = input(false);
  readonly touch = output<void>();
  /** A value was chosen or made, not just typed. */
  readonly picked = output<string>();
  readonly id = input('');
  readonly placeholder = input('');
  readonly target = input.required<string>();
  /** The leaf; or a list with one key, whose entries are offered. */
  readonly path = input.required<Path>();
  readonly isList = input(false);
  /** Of the leaf: it may say what is offered. */
  readonly hint = input<Hint>();
  /** Whether a new entry is made with the guide of its list. */
  readonly isGuided = input(false);
  /** Keys of entries that are not offered. */
  readonly taken = input<string[]>();

  /** What the form holds, asked for whenever values are looked up. */
  readonly typed = input<() => Operation[]>(() => []);

  /** What was typed; nothing is asked for before somebody comes to the field. */
  protected readonly prefix = signal<string | undefined>(undefined);
  /** Other fields may have changed since the last one. */
  protected readonly visits = signal(0);
  protected readonly attempt = new Attempt();
  private readonly question = computed(() => (this.prefix() === undefined ? undefined : formatPath(this.path())));
  private readonly picks = resource({
    params: () => (this.question() ? { path: this.question()!, prefix: this.prefix()!, visit: this.visits() } : undefined),
    loader: ({ params: { path, prefix }, abortSignal }) => {
      const [target, place] = [this.target(), parsePath(path)];
      const hint = this.ownHint();
      const offer = this.isList()
        ? this.offers.ofList(target, place, prefix, abortSignal, this.taken())
        : hint
          ? this.offers.ofHint(hint, { target, leaf: place, typed: this.typed()() }, prefix)
          : this.offers.ofLeaf(target, place, prefix, this.typed()(), abortSignal, this.taken());
      return offer.catch((): Offer => ({ values: [] }));
    },
  });
  protected readonly shown = latest<Offer>(this.picks);
  protected readonly textOf = (chosen: string | Source): string => (typeof chosen === 'string' ? chosen : this.value());
  private readonly ownHint = computed(() => (this.hint()?.pick && this.hint()?.pick !== 'offered' ? this.hint() : undefined));
  protected readonly short = (value: string): string => (this.ownHint() ? value : withoutModule(value));

  focus(options?: FocusOptions): void {
    this.input().nativeElement.focus(options);
  }

  protected type(text: string): void {
    this.value.set(text);
    this.prefix.set(text);
  }

  protected async choose(chosen: string | Source): Promise<void> {
    const value = typeof chosen === 'string' ? chosen : await this.create(chosen);
    if (value === undefined) return;
    this.value.set(value);
    this.picked.emit(value);
    this.hint()?.settled?.();
  }

  private async create(source: Source): Promise<string | undefined> {
    const isKnown = this.shown()?.values.some(({ value }) => value === this.value());
    let made: string | undefined;
    await this.attempt.run(async () => {
      made = await this.askForEntry(this.injector, { source, text: isKnown ? '' : this.value(), isGuided: this.isGuided(), keeper: this.keeper });
    });
    this.focus();
    this.trigger().closePanel();
    return made;
  }
}
