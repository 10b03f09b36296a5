import { Component, computed, input } from '@angular/core';
import { Figure } from '../api/overview';
import { NOT_KNOWN, Share, tally } from '../model/health';
import { Cards } from '../ui/cards';
import { Shares } from './shares';

/** The figures of a target side by side. Without a target they are of many, and only those that are counted. */
@Component({
  selector: 'tt-figures',
  imports: [Cards, Shares],
  template: `
    @for (figure of shown(); track figure.title) {
      @if (figure.counts) {
        <div class="figure" role="group" [attr.aria-label]="figure.title">
          <p class="soft small">{{ figure.title }}</p>
          @if (figure.good === undefined) {
            <p class="soft">Not known</p>
          } @else if (figure.total) {
            <p>
              <strong>{{ figure.good.toLocaleString('en') }}</strong> of {{ figure.total.toLocaleString('en') }}
            </p>
          } @else {
            <p class="soft">There are none</p>
          }
          <tt-shares [shares]="figure.shares" />
          @if (figure.uncounted && !target()) {
            <p class="soft small">Not known of {{ figure.uncounted }} of the targets</p>
          }
        </div>
      } @else if (target(); as target) {
        <tt-cards name="figure" [inputs]="{ target, title: figure.title, path: figure.path }" />
      }
    }
  `,
  styles: ':host { display: grid; grid-template-columns: repeat(auto-fit, minmax(120px, 1fr)); gap: 14px 24px; }',
})
export class Figures {
  readonly figures = input.required<Figure[]>();
  readonly target = input<string>();
  /** This selects the targets that are counted together. With it, each count leads to its targets. */
  readonly selector = input<string>();
  protected readonly shown = computed(() =>
    this.figures().map(figure => {
      const counted = tally(figure);
      return { ...figure, ...counted, shares: counted.shares.map(share => this.linked(share, figure)) };
    }),
  );

  private linked(share: Share, { path, title }: Figure): Share {
    const selector = this.selector();
    return selector && share.text !== NOT_KNOWN.text ? { ...share, filter: { selector, figure: path, title, health: share.text } } : share;
  }
}
