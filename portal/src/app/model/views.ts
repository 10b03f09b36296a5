/** A page that shows a built-in model in a way that its schema alone does not give. */
export interface View {
  name: string;
  /** Its route below `/targets/NAME`. */
  route: string[];
}

export const SITE_VIEWS = [
  { name: 'Rack view', route: ['site', 'racks'] },
  { name: 'Cable list', route: ['site', 'cables'] },
  { name: 'Address plan', route: ['site', 'addresses'] },
  { name: 'Bill of materials', route: ['site', 'materials'] },
];

const LIFECYCLE_VIEWS = [
  { name: 'Versions and health', route: ['versions'] },
  { name: 'Rollouts', route: ['rollouts'] },
];

/** The views of a whole target, or of one of its outermost entries. */
export function viewsOf(model: string, isEntry: boolean): View[] {
  if (model === 'provisioning' && isEntry) return SITE_VIEWS;
  return model === 'lifecycle' && !isEntry ? LIFECYCLE_VIEWS : [];
}

/** Whether a route below a target begins as that of a view. */
export function isView(start: string | undefined): boolean {
  return [...SITE_VIEWS, ...LIFECYCLE_VIEWS].some(({ route }) => route[0] === start);
}
