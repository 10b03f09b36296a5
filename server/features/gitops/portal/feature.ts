import { Extension } from '@portal/ui/extension';

export const FEATURE: Extension = {
  routes: [{ path: 'git', title: 'Git', loadComponent: () => import('./git').then(m => m.GitPage) }],
  menu: [{ group: 'This server', rank: 60, name: 'Git', icon: 'commit', link: '/git', words: 'repositories' }],
};
