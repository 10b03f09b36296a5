import { DestroyRef, Directive, ElementRef, inject } from '@angular/core';

/** A place for messages that does not shrink when they go, so that the button below it stays under the pointer. */
@Directive({ selector: '[ttKeepsHeight]', host: { '[style.display]': '"flow-root"', '(window:resize)': 'measure()' } })
export class KeepsHeight {
  private readonly element = inject<ElementRef<HTMLElement>>(ElementRef).nativeElement;
  private readonly observer = new ResizeObserver(([{ contentRect }]) => (this.element.style.minHeight = `${contentRect.height}px`));

  constructor() {
    this.measure();
    inject(DestroyRef).onDestroy(() => this.observer.disconnect());
  }

  /** Starts anew: at another width the lines break elsewhere. */
  protected measure(): void {
    this.element.style.minHeight = '';
    this.observer.disconnect();
    this.observer.observe(this.element);
  }
}
