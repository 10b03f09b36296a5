import { InjectionToken, Injector } from '@angular/core';
import type { Source } from './offers';
import type { EntryKeeper } from './surroundings';

/** The entry that a picker lacks. */
export interface Wish {
  source: Source;
  /** What was typed into the picker. */
  text: string;
  isGuided: boolean;
  keeper: EntryKeeper | null;
}

/** Opens the form of a new entry, and answers with the value for the picker. That form has pickers too, so a picker cannot import it. */
export const ENTRY_DIALOG = new InjectionToken<(injector: Injector, wish: Wish) => Promise<string | undefined>>('dialog for a new entry');
