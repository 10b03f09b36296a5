import { Component, input, linkedSignal } from '@angular/core';

/** Copies a text, and says so. */
@Component({
  selector: 'tt-copy-button',
  template: `<button type="button" class="button" (click)="copy()">{{ isCopied() ? 'Copied' : label() }}</button>`,
})
export class CopyButton {
  readonly text = input.required<string>();
  readonly label = input('Copy');
  protected readonly isCopied = linkedSignal({ source: this.text, computation: () => false });

  protected async copy(): Promise<void> {
    if (isSecureContext) await navigator.clipboard.writeText(this.text());
    else copyFromPage(this.text());
    this.isCopied.set(true);
  }
}

/** Without TLS, browsers copy only what is selected on the page. */
function copyFromPage(text: string): void {
  const area = document.createElement('textarea');
  area.value = text;
  document.body.append(area);
  area.select();
  document.execCommand('copy');
  area.remove();
}
