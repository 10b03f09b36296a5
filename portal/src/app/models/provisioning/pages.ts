import { ModelPages } from '../../ui/model-pages';
import { SITE_VIEWS } from './views';

export const PROVISIONING: ModelPages = {
  model: 'provisioning',
  routes: [{ path: 'targets/:target/site/:view', title: 'Site', loadComponent: () => import('./site').then(m => m.SitePage) }],
  entryViews: SITE_VIEWS,
};
