import { View } from '../../ui/extension';

export const SITE_VIEWS: View[] = [
  { name: 'Rack view', route: ['site', 'racks'] },
  { name: 'Cable list', route: ['site', 'cables'] },
  { name: 'Address plan', route: ['site', 'addresses'] },
  { name: 'Bill of materials', route: ['site', 'materials'] },
];
