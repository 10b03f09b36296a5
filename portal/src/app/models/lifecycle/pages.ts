import { ModelPages } from '../../ui/model-pages';

export const LIFECYCLE: ModelPages = {
  model: 'lifecycle',
  routes: [
    { path: 'targets/:target/versions', title: 'Versions and health', loadComponent: () => import('./versions').then(m => m.VersionsPage) },
    { path: 'targets/:target/rollouts', title: 'Rollouts', loadComponent: () => import('./rollouts').then(m => m.RolloutsPage) },
    { path: 'targets/:target/rollouts/:id', title: 'Rollout', loadComponent: () => import('./rollout').then(m => m.RolloutPage) },
  ],
  underWay: () => import('./under-way').then(m => m.RolloutsUnderWay),
  targetViews: [
    { name: 'Versions and health', route: ['versions'] },
    { name: 'Rollouts', route: ['rollouts'] },
  ],
};
