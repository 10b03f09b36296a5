import { Component, input } from '@angular/core';
import { RouterLink } from '@angular/router';
import { NOT_KNOWN, Share } from '../model/health';

/** Counts by health, as a bar and in words. */
@Component({
  selector: 'tt-shares',
  imports: [RouterLink],
  template: `
    <div class="bar" aria-hidden="true">
      @for (share of shares(); track share.text) {
        <span [class]="share.tone" [class.unknown]="share.text === unknown" [style.flex-grow]="share.count"></span>
      }
    </div>
    <p class="soft small">
      @for (share of shares(); track share.text) {
        @let words = share.count.toLocaleString('en') + ' ' + share.text;
        <span>
          @if (share.filter) {
            <a routerLink="/targets" [queryParams]="share.filter">{{ words }}</a>
          } @else {
            <ng-container>{{ words }}</ng-container>
          }
          <ng-container>{{ $last ? '' : ', ' }}</ng-container>
        </span>
      }
    </p>
  `,
  styles: `
    .bar {
      display: flex;
      gap: 2px;
      height: 8px;
      margin: 8px 0 6px;
      overflow: hidden;
      border-radius: 4px;
    }
    a {
      color: inherit;
      text-decoration: underline;
    }
    .bar span {
      min-width: 6px;
      background: var(--line-strong);
    }
    .bar .good {
      background: var(--good);
    }
    .bar .waiting {
      background: var(--waiting);
    }
    .bar .bad {
      background: var(--bad);
    }
    .bar .unknown {
      background: repeating-linear-gradient(120deg, var(--line-strong) 0 3px, transparent 3px 6px);
    }
  `,
})
export class Shares {
  readonly shares = input.required<Share[]>();
  protected readonly unknown = NOT_KNOWN.text;
}
