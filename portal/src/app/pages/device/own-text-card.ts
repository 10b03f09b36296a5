import { Component, inject, input, resource, signal } from '@angular/core';
import { Archive } from '../../api/archive';
import { Ago } from '../../ui/ago';
import { ProblemNote } from '../../ui/problem-note';
import { saveFile } from '../../ui/save-file';

/** The configuration in the device's own words. It has secrets, so it is fetched only on request. */
@Component({
  selector: 'tt-own-text-card',
  imports: [Ago, ProblemNote],
  template: `
    <div class="row">
      <h2>The device's own text</h2>
      <div class="grow"></div>
      <button type="button" class="button" [attr.aria-pressed]="shows() === 'text'" (click)="toggle('text')">Show the text</button>
      @if (at()) {
        <button type="button" class="button" [attr.aria-pressed]="shows() === 'difference'" (click)="toggle('difference')">
          Compare with the newest
        </button>
      }
      @if (found.hasValue() && found.value().text; as text) {
        <button type="button" class="button" (click)="save(text)">Download</button>
      }
    </div>
    @if (found.error(); as error) {
      <tt-problem [error]="error" />
    } @else if (found.hasValue()) {
      <p class="soft small">
        Source: {{ found.value().source }}. The device has had this text since <tt-ago [time]="found.value().time" isExact />.
      </p>
      @if (found.value().text ?? found.value().difference; as text) {
        <pre tabindex="0">{{ text }}</pre>
      } @else {
        <p>There is no difference.</p>
      }
    }
  `,
  styles: ':host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; } pre { max-height: 60vh; margin: 0; overflow: auto; }',
  host: { class: 'card' },
})
export class OwnTextCard {
  private readonly api = inject(Archive);
  readonly target = input.required<string>();
  readonly at = input<string>();

  protected readonly shows = signal<'text' | 'difference' | undefined>(undefined);
  protected readonly found = resource({
    params: () => this.shows() && { target: this.target(), at: this.at(), compares: this.shows() === 'difference' },
    loader: ({ params: { target, at, compares }, abortSignal }) => this.api.text(target, compares ? { from: at } : { at }, abortSignal),
  });

  protected toggle(what: 'text' | 'difference'): void {
    this.shows.update(shown => (shown === what ? undefined : what));
  }

  protected save(text: string): void {
    saveFile(`${this.target()}.txt`, 'text/plain', text);
  }
}
