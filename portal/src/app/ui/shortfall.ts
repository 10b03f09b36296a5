import { effect, Injectable, signal } from '@angular/core';

/** Lets a card tell the heading of its page that the node is not fully in effect, although its backend has taken every change. */
@Injectable({ providedIn: 'root' })
export class Shortfall {
  readonly exists = signal(false);

  /** Call it in a component's constructor. It holds while that component is shown. */
  follow(isShort: () => boolean): void {
    effect(onCleanup => {
      this.exists.set(isShort());
      onCleanup(() => this.exists.set(false));
    });
  }
}
