import { ApplicationConfig, inject, Injector, provideBrowserGlobalErrorListeners } from '@angular/core';
import {
  provideRouter,
  TitleStrategy,
  withComponentInputBinding,
  withInMemoryScrolling,
  withNavigationErrorHandler,
  withRouterConfig,
} from '@angular/router';
import type { Effect } from './api/change-sets';
import { CONSENT_DIALOG } from './api/consent';
import { routes } from './app.routes';
import { presentExtensions } from './extensions';
import { ENTRY_DIALOG, Wish } from './form/entry-dialog';
import { PageTitle } from './frame/page-title';
import { Upgrade } from './frame/upgrade';
import { EXTENSIONS } from './ui/extension';

export const appConfig: ApplicationConfig = {
  providers: [
    provideBrowserGlobalErrorListeners(),
    provideRouter(
      routes,
      withComponentInputBinding(),
      withInMemoryScrolling({ scrollPositionRestoration: 'enabled' }),
      withRouterConfig({ resolveNavigationPromiseOnError: true }),
      withNavigationErrorHandler(error => void inject(Upgrade).open(error)),
    ),
    { provide: TitleStrategy, useExisting: PageTitle },
    { provide: EXTENSIONS, useFactory: presentExtensions },
    {
      provide: CONSENT_DIALOG,
      useValue: (injector: Injector, effects: Effect[]) => import('./ui/consent-dialog').then(m => m.askConsent(injector, effects)),
    },
    {
      provide: ENTRY_DIALOG,
      useValue: (injector: Injector, wish: Wish) => import('./guide/new-entry').then(m => m.askForEntry(injector, wish)),
    },
  ],
};
