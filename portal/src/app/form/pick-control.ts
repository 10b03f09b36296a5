import { Component, computed, ElementRef, inject, input, model, output, resource, signal, viewChild } from '@angular/core';
import { FormValueControl } from '@angular/forms/signals';
import { MatAutocompleteModule } from '@angular/material/autocomplete';
import { Operation } from '../api/change-sets';
import { Configurations, Pick } from '../api/configurations';
import { Basket } from '../basket/basket';
import { withoutModule } from '../model/names';
import { formatPath, parsePath, Path } from '../model/path';
import { latest } from '../ui/latest';

/** A value out of those that the server knows for a leaf, such as the names of the entries that it may refer to; found by typing. */
@Component({
  selector: 'tt-pick-control',
  imports: [MatAutocompleteModule],
  template: `
    <input
      #text class="input" autocomplete="off" [id]="id()" [placeholder]="placeholder()" [attr.aria-invalid]="touched() && invalid()"
      [value]="value()" [matAutocomplete]="list" (focus)="prefix.set(''); visits.set(visits() + 1)" (input)="type(text.value)" (blur)="touch.emit()"
    />
    <mat-autocomplete #list="matAutocomplete" (optionSelected)="value.set($event.option.value)">
      @for (pick of shown() ?? []; track pick.value) {
        <mat-option [value]="pick.value">{{ short(pick.value) }} <span class="soft small">{{ pick.text }}</span></mat-option>
      }
    </mat-autocomplete>
  `,
  styles: ':host { display: block; }',
})
export class PickControl implements FormValueControl<string> {
  private readonly api = inject(Configurations);
  private readonly basket = inject(Basket);
  private readonly input = viewChild.required<ElementRef<HTMLInputElement>>('text');
  readonly value = model('');
  readonly touched = input(false);
  readonly invalid = input(false);
  readonly touch = output<void>();
  readonly id = input('');
  readonly placeholder = input('');
  readonly target = input.required<string>();
  /** The leaf. */
  readonly path = input.required<Path>();

  /** What the form holds, asked for whenever values are looked up. */
  readonly typed = input<() => Operation[]>(() => []);

  /** What was typed; nothing is asked for before somebody comes to the field. */
  protected readonly prefix = signal<string | undefined>(undefined);
  /** Other fields may have changed since the last one. */
  protected readonly visits = signal(0);
  private readonly question = computed(() => (this.prefix() === undefined ? undefined : formatPath(this.path())));
  private readonly picks = resource({
    params: () => (this.question() ? { path: this.question()!, prefix: this.prefix()!, visit: this.visits() } : undefined),
    loader: ({ params: { path, prefix }, abortSignal }) => this.api.picks(this.target(), parsePath(path), prefix, this.basket.view(), abortSignal, this.typed()()).catch(() => []),
  });
  protected readonly shown = latest<Pick[]>(this.picks);

  focus(options?: FocusOptions): void {
    this.input().nativeElement.focus(options);
  }

  protected type(text: string): void {
    this.value.set(text);
    this.prefix.set(text);
  }

  protected readonly short = withoutModule;
}
