import { DestroyRef, inject, Injectable, signal } from '@angular/core';
import { takeUntilDestroyed, toObservable } from '@angular/core/rxjs-interop';
import { delayWhen, filter, Subject, throttleTime } from 'rxjs';

const NAMES = ['transaction', 'answer', 'target', 'target-gone', 'model', 'model-gone', 'change-set', 'change-set-gone', 'change-request', 'change-request-gone', 'missed'] as const;

/** Until the next try after the server has refused the stream, such as while it starts. */
const PAUSE = 5000;

/** `again` is the portal's own: the stream begins or goes on, and everything may have changed since a page was read. */
export type EventName = (typeof NAMES)[number] | 'again';

export interface ServerEvent {
  name: EventName;
  data: Record<string, unknown>;
}

/**
 * What happens on the server, as it happens. One stream serves all pages of a window; a window that nobody sees closes its stream, since
 * a browser has few connections to one server for all its windows.
 */
@Injectable({ providedIn: 'root' })
export class Events {
  private readonly news = new Subject<ServerEvent>();
  private source?: EventSource;
  private next?: ReturnType<typeof setTimeout>;

  constructor() {
    const follow = () => (document.hidden ? this.close() : this.open());
    document.addEventListener('visibilitychange', follow);
    inject(DestroyRef).onDestroy(() => {
      document.removeEventListener('visibilitychange', follow);
      this.close();
    });
    follow();
  }

  /**
   * Calls `react` when something happened that concerns a page, at most twice a second, for as long as the page is there. To be called
   * while the page is constructed.
   */
  on(concerns: (event: ServerEvent) => boolean, react: () => void): void {
    // A component gets its inputs at its first change detection, which is also when its effects first run. An earlier event waits for that.
    const hasInputs = toObservable(signal(true));
    this.news
      .pipe(
        delayWhen(() => hasInputs),
        filter(event => event.name === 'again' || event.name === 'missed' || concerns(event)),
        throttleTime(500, undefined, { leading: true, trailing: true }),
        takeUntilDestroyed(),
      )
      .subscribe(react);
  }

  private open(): void {
    if (this.source) return;
    const source = new EventSource('/api/v1/events');
    let told = false; // the stream begins with how everything is, which pages read themselves
    source.addEventListener('ready', () => {
      told = true;
      this.news.next({ name: 'again', data: {} });
    });
    for (const name of NAMES) {
      source.addEventListener(name, event => told && this.news.next({ name, data: JSON.parse(event.data) }));
    }
    source.addEventListener('error', () => {
      told = false;
      if (source.readyState !== EventSource.CLOSED) return; // the browser tries again by itself
      this.close();
      this.next = setTimeout(() => this.open(), PAUSE);
    });
    this.source = source;
  }

  private close(): void {
    clearTimeout(this.next);
    this.source?.close();
    this.source = undefined;
  }
}

/** Whether an event says that a target has another configuration, or another state. */
export function isAbout(target: string): (event: ServerEvent) => boolean {
  return ({ name, data }) =>
    (name === 'transaction' && (data['targets'] as { target: string }[]).some(change => change.target === target)) ||
    (name === 'answer' && data['target'] === target) ||
    ((name === 'target' || name === 'target-gone') && data['name'] === target);
}
