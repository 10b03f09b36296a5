import { Extension } from '@portal/ui/extension';

export const FEATURE: Extension = {
  routes: [
    {
      path: 'targets/:target/sims/import',
      title: 'Import SIM cards',
      loadComponent: () => import('./sim-import').then(m => m.SimImportPage),
    },
  ],
  importers: [{ at: '/site/sim-card', needs: 'keys', name: "Import a vendor's file", route: ['sims', 'import'] }],
};
