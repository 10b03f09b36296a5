import { inject, Injectable, Injector } from '@angular/core';
import type { Problem } from './problem';

/** The kinds of destructive effects that the person at this page has accepted. A request for a change sends them to the server. */
@Injectable({ providedIn: 'root' })
export class Consent {
  private readonly injector = inject(Injector);
  private readonly sources = new Set<() => string[]>();

  /** Adds the ticks of a form, until the returned function is called. */
  add(accepted: () => string[]): () => void {
    this.sources.add(accepted);
    return () => this.sources.delete(accepted);
  }

  /** The parameter for the ticked kinds, and for those of more effects that the person has accepted. */
  query(more: { kind: string }[] = []): { 'allow-effects'?: string } {
    const kinds = new Set([...[...this.sources].flatMap(accepted => accepted()), ...more.map(effect => effect.kind)]);
    return kinds.size ? { 'allow-effects': [...kinds].join(',') } : {};
  }

  /** Asks about the effects for which the server has refused a request, because no form has shown them. */
  async ask(refusal: Problem): Promise<boolean> {
    return (await import('../ui/consent-dialog')).askConsent(this.injector, refusal.body.effects ?? []);
  }
}
