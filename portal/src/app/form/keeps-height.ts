import { DestroyRef, Directive, ElementRef, inject } from '@angular/core';

/** A place for messages that does not shrink when they go, so that the button below it stays under the pointer. */
@Directive({ selector: '[ttKeepsHeight]', host: { style: 'display: flow-root' } })
export class KeepsHeight {
  constructor() {
    const element = inject<ElementRef<HTMLElement>>(ElementRef).nativeElement;
    const observer = new ResizeObserver(([{ contentRect }]) => (element.style.minHeight = `${contentRect.height}px`));
    observer.observe(element);
    inject(DestroyRef).onDestroy(() => observer.disconnect());
  }
}
