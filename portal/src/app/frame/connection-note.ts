import { Component, DestroyRef, effect, inject } from '@angular/core';
import { Router } from '@angular/router';
import { Connection } from '../api/connection';
import { Ago } from '../ui/ago';

/** Above every page while it is not kept up to date. Then nothing is green, see `_tokens.scss`. */
@Component({
  selector: 'tt-connection-note',
  imports: [Ago],
  template: `
    @if (connection.state() !== 'connected') {
      <p role="alert">
        <b>{{ connection.state() === 'lost' ? 'No connection to the server.' : 'Your session has ended.' }}</b>
        This page may be out of date
        @if (connection.heard(); as time) {
          <span>: the last answer is from <tt-ago [time]="time" isExact /></span>
        }
        .
        @if (connection.state() === 'lost') {
          The portal keeps trying.
        } @else {
          <button type="button" class="link" (click)="signIn()">Sign in again</button>
        }
      </p>
    }
  `,
  styles: `
    :host {
      position: sticky;
      z-index: 12;
      top: 62px;
      display: block;
    }
    p {
      margin-bottom: 16px;
      padding: 10px 14px;
      border: 1px solid var(--bad);
      border-radius: var(--radius);
      background: var(--bad-soft);
      box-shadow: var(--shadow-high);
    }
    b {
      color: var(--bad);
    }
    .link {
      color: inherit;
      text-decoration: underline;
    }
  `,
})
export class ConnectionNote {
  private readonly router = inject(Router);
  protected readonly connection = inject(Connection);

  constructor() {
    const mark = (isStale: boolean) => document.documentElement.toggleAttribute('data-stale', isStale);
    effect(() => mark(this.connection.state() !== 'connected'));
    inject(DestroyRef).onDestroy(() => mark(false));
  }

  protected signIn(): void {
    void this.router.navigate(['/login'], { queryParams: { to: this.router.url } });
  }
}
