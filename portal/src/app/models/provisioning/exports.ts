import { addressPlanOf, cablesOf, DeviceType, materialsOf, racksOf, Site } from './plans';

type Cell = string | number | undefined;

/** The rows of each view for a spreadsheet, the header first. */
export const EXPORTS: Partial<Record<string, (site: Site, types: DeviceType[]) => Cell[][]>> = {
  racks: (site, types) => [
    ['Rack', 'Position', 'Height', 'Face', 'Device', 'Role', 'Type', 'Serial number'],
    ...racksOf(site, types).flatMap(({ name, mounted, loose }) => [
      ...mounted.map(one => [name, one.position, one.height, one.face, one.name, one.role, one.type, one['serial-number']]),
      ...loose.map(one => [name, '', '', '', one.name, one.role, one.type, one['serial-number']]),
    ]),
  ],
  cables: site => [
    ['Cable', 'Device A', 'Port A', 'Device B', 'Port B', 'Type', 'Length in m', 'Colour', 'Status'],
    ...cablesOf(site).map(({ name, a, b, type, length, colour, status }) => [
      ...[name, a.device, a.interface, b.device, b.interface],
      ...[type, length, colour && `#${colour}`, status],
    ]),
  ],
  addresses: site => {
    const { subnets, freePrefixes } = addressPlanOf(site);
    return [
      ['Prefix', 'Network', 'VLAN', 'First address', 'Last address', 'Addresses', 'Used by', 'MAC address'],
      ...subnets.flatMap(({ name, cidr, vlan, ranges }) =>
        ranges.map(({ first, last, size, user, mac }) => [name, cidr, vlan, first, last, size, user ?? 'free', mac]),
      ),
      ...freePrefixes.map(cidr => ['', cidr, '', '', '', '', 'free', '']),
    ];
  },
  materials: (site, types) => [
    ['Count', 'Item', 'Part number', 'Names'],
    ...materialsOf(site, types).map(({ count, item, part, names }) => [count, item, part, names.join(' ')]),
  ],
};
