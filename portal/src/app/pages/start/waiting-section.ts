import { Component, computed, inject, input } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Attention } from '../../frame/attention';
import { Basket } from '../../api/basket';
import { Connection } from '../../api/connection';
import { nameOf } from '../../model/objects';
import { Ago } from '../../ui/ago';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { WaitingItem } from '../../ui/waiting-item';

/** What waits for this person. Commits that wait for confirmation are above every page already. */
@Component({
  selector: 'tt-waiting-section',
  imports: [Ago, Pill, RouterLink],
  template: `
    @if (connection.state() === 'connected' && attention.waiting.failure(); as error) {
      <p class="card" role="status">What waits for you could not be read: {{ error.message }}</p>
    }
    @if (items().length) {
      <h2>Waiting for you</h2>
      <ul class="card" aria-label="Waiting for you">
        @for (item of items(); track item.key) {
          <li>
            <div class="row">
              <tt-pill tone="waiting">{{ item.state }}</tt-pill>
              <h3>
                <a [routerLink]="item.link">{{ item.title }}</a>
              </h3>
              <p class="soft">
                {{ item.about }}
                @if (item.time) {
                  <span>, <tt-ago [time]="item.time" /></span>
                }
              </p>
            </div>
            <a class="button" [routerLink]="item.link">{{ item.button }}</a>
          </li>
        }
      </ul>
    }
  `,
  styles: `
    h2,
    p.card {
      margin: 22px 0 10px;
    }
    ul.card {
      padding-block: 0;
    }
    li {
      display: flex;
      align-items: center;
      justify-content: space-between;
      gap: 12px;
      padding-block: 12px;
      overflow-wrap: anywhere;
    }
    li + li {
      border-top: 1px solid var(--line);
    }
    .row {
      gap: 2px 10px;
    }
    h3 {
      margin: 0;
      font-size: 15px;
      font-weight: 600;
    }
  `,
})
export class WaitingSection {
  /** Whether their own changes that are not committed count. */
  readonly withChanges = input(true);
  private readonly basket = inject(Basket);
  private readonly review = latest(this.basket.review, this.basket.id);
  protected readonly attention = inject(Attention);
  protected readonly connection = inject(Connection);

  protected readonly items = computed(() => [
    ...(this.attention.waiting.value()?.items ?? []),
    ...(this.withChanges() && this.basket.count() ? [this.unfinished()] : []),
  ]);

  private unfinished(): WaitingItem {
    const count = this.review()?.edits.length; // as their page counts them
    const targets = [...new Set(this.basket.changes().map(({ target }) => nameOf(target)))].join(', ');
    const title = count === 1 ? 'Your change' : count ? `Your ${count} changes` : 'Your changes';
    return {
      key: 'changes',
      title,
      state: 'not committed',
      about: `In ${targets}. Nobody else sees them yet.`,
      button: 'Review',
      link: ['/changes'],
    };
  }
}
