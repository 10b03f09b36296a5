import { Component, computed, input, linkedSignal, model, signal } from '@angular/core';
import { FormValueControl } from '@angular/forms/signals';
import { Path } from '../model/path';
import { Schema } from '../model/schema';
import { check, enumText } from '../model/values';
import { Icon } from '../ui/icon';
import { controlKind } from './kinds';
import { PickControl } from './pick-control';
import { Operation } from '../api/change-sets';

/** The values of a leaf-list: each can be taken out, and new ones are added at the end. What is being typed is the last one already. */
@Component({
  selector: 'tt-many-control',
  imports: [Icon, PickControl],
  template: `
    @if (items().length) {
      <ul>
        @for (item of items(); track $index) {
          <li>{{ item }} <button type="button" [attr.aria-label]="'Remove ' + item" (click)="remove($index)"><tt-icon name="close" /></button></li>
        }
      </ul>
    }
    <div class="add">
      @if (options(); as names) {
        <select #choice class="input" [id]="id()" (change)="choose(choice.value); choice.value = ''">
          <option value="">Add</option>
          @for (name of names; track name) { <option [value]="name">{{ text(name) }}</option> }
        </select>
      } @else if (isPicked()) {
        <tt-pick-control [id]="id()" [value]="next()" (valueChange)="type($event)" [target]="target()" [path]="path()" [hint]="schema()['x-hint']" [typed]="typed()" (keydown.enter)="enter($event)" />
      } @else {
        <input class="input" [id]="id()" [value]="next()" (input)="type($any($event.target).value)" (keydown.enter)="enter($event)" />
      }
      @if (!options()) { <button type="button" class="button" [disabled]="!next()" (click)="add()">Add</button> }
    </div>
    @if (fault()) { <p role="alert">{{ fault() }}</p> }
  `,
  styles: `
    ul { display: flex; flex-wrap: wrap; gap: 6px; margin-bottom: 6px; }
    li { display: flex; align-items: center; gap: 4px; padding: 2px 4px 2px 10px; border-radius: 99px; background: var(--accent-soft); overflow-wrap: anywhere; }
    li button { display: flex; padding: 2px; border: 0; border-radius: 50%; background: none; color: var(--soft); cursor: pointer; --size: 14px; }
    .add { display: flex; gap: 8px; }
    .add > :first-child { flex: 1; }
    p { margin-top: 4px; color: var(--bad); font-size: 13px; }
  `,
})
export class ManyControl implements FormValueControl<string[]> {
  readonly value = model<string[]>([]);
  readonly id = input('');
  readonly schema = input.required<Schema>();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  /** What the form holds. */
  readonly typed = input<() => Operation[]>(() => []);

  /** What is being typed, which ends when the list is changed elsewhere. */
  protected readonly next = linkedSignal<string[], string>({
    source: this.value,
    computation: (values, previous) => (previous && values.at(-1) === previous.value ? previous.value : ''),
  });
  /** The others. */
  protected readonly items = computed(() => (this.next() ? this.value().slice(0, -1) : this.value()));
  protected readonly fault = signal('');
  private readonly item = computed(() => this.schema().items ?? {});
  protected readonly isPicked = computed(() => controlKind({ ...this.item(), 'x-hint': this.schema()['x-hint'] }) === 'pick');
  /** Of an enumeration, those that are not in the list yet. */
  protected readonly options = computed(() => this.item().enum?.filter(name => !this.value().includes(name)));
  protected readonly text = enumText;

  protected enter(event: Event): void {
    event.preventDefault(); // it would send the form
    this.add();
  }

  /** A comma ends a value, unless values may contain one. */
  protected type(typed: string): void {
    const isValue = (one: string) => !check(one, this.item());
    const parts = isValue(typed) ? [typed] : typed.split(',').map(part => part.trimStart());
    const ended = parts.slice(0, -1).every(part => part && isValue(part)) ? parts : [typed];
    const text = ended.pop()!;
    const items = [...this.items(), ...ended.filter(part => !this.items().includes(part))];
    this.fault.set('');
    this.next.set(text);
    this.value.set(text ? [...items, text] : items);
  }

  /** Makes room for another one. */
  protected add(): void {
    if (!this.next()) return;
    const fault = this.items().includes(this.next()) ? 'This is in the list already.' : check(this.next(), this.item());
    this.fault.set(fault ?? '');
    if (!fault) this.next.set('');
  }

  protected choose(name: string): void {
    if (name) this.value.update(items => [...items, name]);
  }

  protected remove(index: number): void {
    this.value.update(items => items.filter((_, at) => at !== index));
  }
}
