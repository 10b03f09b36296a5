import { InjectionToken, Provider } from '@angular/core';
import { Path } from '../model/path';

/** What a control needs to know of the form around it. */

/** How the ids of controls begin. */
export const FIELD_PREFIX = new InjectionToken<string>('field prefix', { factory: () => 'field' });

/** For a form that is shown above another one, whose fields may have the same names. */
export const OWN_FIELD_PREFIX: Provider = {
  provide: FIELD_PREFIX,
  useFactory: () => `field${crypto.getRandomValues(new Uint32Array(1))[0]}`,
};

/** Whether the form is of configuration. The input of an action is none: it has no owner, and the server cannot try it out. */
export const IS_STORED = new InjectionToken<boolean>('form of configuration', { factory: () => true });

/** A form whose document has lists in it. */
export abstract class EntryKeeper {
  /** Puts a new entry into the document if the list is in it, and answers whether it is. */
  abstract keep(target: string, list: Path, entry: Record<string, unknown>): boolean;
}
