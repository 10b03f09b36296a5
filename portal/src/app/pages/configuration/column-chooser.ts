import { Component, ElementRef, inject, input, output, signal } from '@angular/core';
import { Field } from '../../model/fields';
import { headersOf } from '../../model/sheet';
import { Icon } from '../../ui/icon';

/** Which of the values of an entry a table shows. */
@Component({
  selector: 'tt-column-chooser',
  imports: [Icon],
  template: `
    <button #opener type="button" class="button" [attr.aria-expanded]="isOpen()" (click)="isOpen.set(!isOpen())">
      <tt-icon name="view" />Columns
    </button>
    @if (isOpen()) {
      <div class="card" role="group" aria-label="Columns" (keydown.escape)="opener.focus()">
        @for (name of headers(all()); track $index; let index = $index) {
          <label
            ><input type="checkbox" [checked]="shown().includes(all()[index].key)" (change)="toggle(all()[index].key)" />{{ name }}</label
          >
        }
        <button type="button" class="link" (click)="chosen.emit(undefined)">Show the usual ones</button>
      </div>
    }
  `,
  styles: `
    :host {
      position: relative;
    }
    .card {
      position: absolute;
      top: 40px;
      right: 0;
      z-index: 3;
      display: grid;
      justify-items: start;
      gap: 8px;
      width: 270px;
      max-height: 60vh;
      overflow: auto;
      box-shadow: var(--shadow-high);
    }
    label {
      display: flex;
      align-items: center;
      gap: 8px;
    }
    input {
      flex: none;
    }
    @media (max-width: 1000px) {
      :host {
        position: static;
      }
      .card {
        top: auto;
        right: auto;
        left: 0;
        margin-top: 6px;
      }
    }
  `,
  host: { '(document:click)': 'clicked($event)', '(keydown.escape)': 'isOpen.set(false)' },
})
export class ColumnChooser {
  private readonly host = inject<ElementRef<HTMLElement>>(ElementRef).nativeElement;
  readonly all = input.required<Field[]>();
  /** By key. */
  readonly shown = input.required<string[]>();
  /** Nothing for the usual ones. */
  readonly chosen = output<string[] | undefined>();
  protected readonly isOpen = signal(false);
  protected readonly headers = headersOf;

  protected toggle(key: string): void {
    this.chosen.emit(this.shown().includes(key) ? this.shown().filter(other => other !== key) : [...this.shown(), key]);
  }

  protected clicked(event: Event): void {
    if (!event.composedPath().includes(this.host)) this.isOpen.set(false);
  }
}
