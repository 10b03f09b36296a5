import { Extension } from '@portal/ui/extension';

export const FEATURE: Extension = {
  routes: [
    { path: 'targets/:target/rollouts', title: 'Rollouts', loadComponent: () => import('./rollouts').then(m => m.RolloutsPage) },
    { path: 'targets/:target/rollouts/:id', title: 'Rollout', loadComponent: () => import('./rollout').then(m => m.RolloutPage) },
  ],
  menu: [{ name: 'Rollouts of changes', link: '/targets/system/rollouts', group: 'Operate', words: 'waves templates', isUnlisted: true }],
  model: 'lifecycle',
  targetViews: [{ name: 'Rollouts', icon: 'steps', route: ['rollouts'] }],
  cards: [{ slot: 'start', load: () => import('./under-way').then(m => m.RolloutsUnderWay) }],
};
