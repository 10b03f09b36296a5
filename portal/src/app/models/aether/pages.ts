import { ModelPages } from '../../ui/model-pages';

export const AETHER: ModelPages = {
  model: 'aether',
  cards: [{ at: '/site/slice', load: () => import('./slice-parts').then(m => m.SliceParts) }],
};
