import { Extension, setting } from '@portal/ui/extension';

/** The list of alarms is part of the portal's first page, whose heading depends on it. */
export const FEATURE: Extension = {
  routes: [{ path: 'compliance', title: 'Compliance', loadComponent: () => import('./compliance').then(m => m.CompliancePage) }],
  menu: [
    {
      group: 'Operate',
      rank: 26,
      name: 'Compliance',
      icon: 'shield',
      link: '/compliance',
      lists: '/api/v1/compliance-rules',
      words: 'violations',
    },
    { group: 'This server', rank: 40, name: 'Alarm rules', icon: 'bell', ...setting('/system/alarms/rule'), words: 'thresholds' },
    {
      group: 'This server',
      rank: 50,
      name: 'Alarm routes',
      icon: 'mail',
      ...setting('/system/alarms/route'),
      words: 'notifications mail webhook alertmanager slack teams pagerduty',
    },
  ],
  cards: [
    { slot: 'field', at: '/system/alarms/route/min-severity', load: () => import('./route-test').then(m => m.RouteTest) },
    ...['/', '/site', '/site/slice', '/site/device-group', '/site/sim-card'].map(at => ({
      slot: 'node-top' as const,
      at,
      load: () => import('./running-sessions').then(m => m.RunningSessions),
    })),
  ],
};
