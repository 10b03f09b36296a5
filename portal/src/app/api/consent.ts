import type { components } from '@api';
import { inject, Injectable, InjectionToken, Injector } from '@angular/core';

type Effect = components['schemas']['ApiEffect'];

/** Opens the question whether the person accepts some effects. The dialog is loaded when it is first needed. */
export const CONSENT_DIALOG = new InjectionToken<(injector: Injector, effects: Effect[]) => Promise<boolean>>('consent dialog');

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
  query(more: Effect[] = []): { 'allow-effects'?: string } {
    const kinds = new Set([...[...this.sources].flatMap(accepted => accepted()), ...more.map(effect => effect.kind)]);
    return kinds.size ? { 'allow-effects': [...kinds].join(',') } : {};
  }

  /** Asks about the effects for which the server has refused a request, because no form has shown them. */
  ask(effects: Effect[]): Promise<boolean> {
    return this.injector.get(CONSENT_DIALOG)(this.injector, effects);
  }
}
