import { inject } from '@angular/core';
import { Routes } from '@angular/router';
import { FEATURES } from '@features';
import { Session } from './api/session';
import { MODELS } from './models/index';
import { Extension } from './ui/extension';

/** Those of the models, and of the features that the server has. */
export function presentExtensions(): Extension[] {
  const session = inject(Session);
  return [...MODELS, ...Object.entries(FEATURES).flatMap(([name, feature]) => (session.has(name) ? feature : []))];
}

/** The pages of a feature that the server lacks are not found. */
export const extensionRoutes: Routes = [
  ...MODELS.flatMap(({ routes = [] }) => routes),
  ...Object.entries(FEATURES).flatMap(([name, { routes = [] }]) => routes.map(route => ({ ...route, canMatch: [() => serverHas(name)] }))),
];

async function serverHas(feature: string): Promise<boolean> {
  const session = inject(Session);
  await session.find(); // routes are matched before the guard of the frame runs
  return session.has(feature);
}
