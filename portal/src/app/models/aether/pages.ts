import { Extension } from '../../ui/extension';

export const AETHER: Extension = {
  model: 'aether',
  ownMenu: ['/site/device', '/site/device-group', '/site/slice', '/application', '/site'],
  dailyGuide: '/site/device',
  cards: [{ slot: 'node-top', at: '/site/slice', load: () => import('./slice-parts').then(m => m.SliceParts) }],
};
