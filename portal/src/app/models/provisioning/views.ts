import { View } from '../../ui/extension';

export const SITE_VIEWS: View[] = [
  { name: 'Machines', icon: 'screen', route: ['site', 'machines'] },
  { name: 'Rack view', icon: 'menu', route: ['site', 'racks'] },
  { name: 'Cable list', route: ['site', 'cables'] },
  { name: 'Address plan', icon: 'tiles', route: ['site', 'addresses'] },
  { name: 'Bill of materials', icon: 'list', route: ['site', 'materials'] },
];
