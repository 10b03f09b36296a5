import { ModelPages } from '../../ui/model-pages';

export const AETHER: ModelPages = {
  model: 'aether',
  routes: [
    {
      path: 'targets/:target/sims/import',
      title: 'Import SIM cards',
      loadComponent: () => import('./sim-import').then(m => m.SimImportPage),
    },
  ],
  importers: [{ at: '/site/sim-card', needs: 'keys', name: "Import a vendor's file", route: ['sims', 'import'] }],
  cards: [{ at: '/site/slice', load: () => import('./slice-parts').then(m => m.SliceParts) }],
};
