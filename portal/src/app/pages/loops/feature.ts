import { Routes } from '@angular/router';

export const ROUTES: Routes = [
  { path: 'loops', title: 'Control loops', loadComponent: () => import('./loops').then(m => m.LoopsPage) },
  { path: 'loops/:name', title: 'Control loop', loadComponent: () => import('./loop').then(m => m.LoopPage) },
];

export const MENU = [{ name: 'Loops', link: '/loops', words: 'control' }];
