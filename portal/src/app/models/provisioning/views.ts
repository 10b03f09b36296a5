import { View } from '../../ui/extension';

export const SITE_VIEWS: View[] = [
  { name: 'Machines', icon: 'server', route: ['site', 'machines'] },
  { name: 'Rack view', icon: 'cabinet', route: ['site', 'racks'] },
  { name: 'Cable list', route: ['site', 'cables'] },
  { name: 'Address plan', icon: 'address', route: ['site', 'addresses'] },
  { name: 'Bill of materials', route: ['site', 'materials'] },
];
