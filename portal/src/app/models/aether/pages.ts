import { Extension } from '../../ui/extension';

export const AETHER: Extension = {
  cards: [{ slot: 'node-top', at: '/site/slice', load: () => import('./slice-parts').then(m => m.SliceParts) }],
};
