import { InjectionToken, Type } from '@angular/core';
import { Routes } from '@angular/router';

/** A page that shows a model in a way that its schema alone does not give. */
export interface View {
  name: string;
  /** Its route below `/targets/NAME`. */
  route: string[];
}

/** A component on the page of a node. It has the inputs `target` and `path`. */
export interface Card {
  /** The node's path without keys. The card is loaded for every model that has one, and shows nothing where it does not apply. */
  at: string;
  load: () => Promise<Type<unknown>>;
}

/** A page that fills a list from files that others have made. It has the inputs `target` and `path`. */
export interface Importer extends View {
  /** The list's path without keys. */
  at: string;
  /** A member of the list's entries without which the page is of no use. */
  needs: string;
}

/** What the folder of a model adds to the portal. */
export interface ModelPages {
  model: string;
  routes?: Routes;
  /** In the menu of a whole target. */
  targetViews?: View[];
  /** In the menu of one of its outermost entries. */
  entryViews?: View[];
  cards?: Card[];
  importers?: Importer[];
  /** A component on the first page, for what is under way. It shows nothing if nothing is. */
  underWay?: () => Promise<Type<unknown>>;
}

export const MODEL_PAGES = new InjectionToken<ModelPages[]>('pages of models');
