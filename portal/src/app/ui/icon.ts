import { Component, computed, input } from '@angular/core';

const SHAPES = {
  menu: 'M4 7h16M4 12h16M4 17h16',
  search: 'M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM16.2 16.2 20.5 20.5',
  close: 'M6 6l12 12M18 6 6 18',
  plus: 'M12 5v14M5 12h14',
  edit: 'M4 20h4L19 9l-4-4L4 16zM13 7l4 4',
  bin: 'M5 7h14M10 7V4.5h4V7M7 7l1 13h8l1-13M10.5 11v5M13.5 11v5',
  more: 'M6 12h.01M12 12h.01M18 12h.01',
  undo: 'M9 6 4.5 10.5 9 15M5 10.5h9a5 5 0 0 1 0 10h-3',
  up: 'M12 19V5M6 11l6-6 6 6',
  down: 'M12 5v14M6 13l6 6 6-6',
  fold: 'M9 6l6 6-6 6',
  view: 'M4 5h16v14H4zM4 10h16M4 14.5h16M10 5v14',
  // Those of the menu's pages.
  home: 'M4 11l8-7 8 7M6 9.5V20h4.5v-5.5h3V20H18V9.5',
  target: 'M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17zM12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM12 12h.01',
  map: 'M3.5 6.5 9 4.5l6 2 5.5-2v13l-5.5 2-6-2-5.5 2zM9 4.5v13M15 6.5v13',
  question: 'M4 4.5h16v12h-9l-4 4v-4H4zM10 9a2 2 0 1 1 2 2v.5M12 14h.01',
  shield: 'M12 3.5l7 2.5v6c0 4-3 7-7 8.5C8 19 5 16 5 12V6zM9 12l2.2 2.2L15 10',
  cart: 'M3.5 5H6l2 10h10l2-7.5H6.5M9.5 19h.01M16.5 19h.01',
  waves: 'M3.5 8c3-3 5.5 3 8.5 0s5.5 3 8.5 0M3.5 12.5c3-3 5.5 3 8.5 0s5.5 3 8.5 0M3.5 17c3-3 5.5 3 8.5 0s5.5 3 8.5 0',
  play: 'M7.5 5l11 7-11 7z',
  tick: 'M4.5 12.5l5 5L19.5 7',
  loop: 'M19 11a7 7 0 0 0-12.5-3.5L5 9.5M5 5v4.5h4.5M5 13a7 7 0 0 0 12.5 3.5L19 14.5M19 19v-4.5h-4.5',
  clock: 'M12 3.5a8.5 8.5 0 1 0 0 17 8.5 8.5 0 0 0 0-17zM12 7.5V12l3 2',
  pin: 'M9 4h6l-1 6 3 4H7l3-4zM12 14v6.5',
  person: 'M12 11.5a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7zM5 20c0-3.5 3-5.5 7-5.5s7 2 7 5.5',
  lock: 'M5.5 11h13v9h-13zM8.5 11V7.5a3.5 3.5 0 0 1 7 0V11',
  eye: 'M3 12c4.5-8 13.5-8 18 0-4.5 8-13.5 8-18 0zM12 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z',
  tree: 'M4 5h8M7 5v13h4M7 11.5h4M14 11.5h6M14 18h6',
  key: 'M8 12a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM11 13l8.5-8.5M16.5 7.5 19 10',
  chart: 'M4 4v16h16M7.5 15l4-5 3 3 5-6',
  bell: 'M5 17h14l-1.5-2.5v-5a5.5 5.5 0 0 0-11 0v5zM10.5 20h3',
  mail: 'M3.5 6h17v12h-17zM3.5 6.5 12 13l8.5-6.5',
  commit: 'M12 8.5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM3 12h5.5M15.5 12H21',
  plug: 'M9 3.5V8M15 3.5V8M6.5 8h11v3.5a5.5 5.5 0 0 1-11 0zM12 17v3.5',
  nodes: 'M4 4.5h16v6H4zM4 13.5h16v6H4zM7.5 7.5h.01M7.5 16.5h.01',
  sliders: 'M4 7h16M4 12h16M4 17h16M9 5v4M15 10v4M8 15v4',
  screen: 'M3.5 5h17v11h-17zM12 16v4M8.5 20h7',
  tiles: 'M4.5 4.5h6v6h-6zM13.5 4.5h6v6h-6zM4.5 13.5h6v6h-6zM13.5 13.5h6v6h-6z',
  list: 'M5 7h.01M5 12h.01M5 17h.01M9 7h11M9 12h11M9 17h11',
  // Those that hints can name.
  place: 'M12 21s-6.5-6-6.5-11a6.5 6.5 0 0 1 13 0c0 5-6.5 11-6.5 11zM12 12.2a2.2 2.2 0 1 0 0-4.4 2.2 2.2 0 0 0 0 4.4z',
  flow: 'M6 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5zM18 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5zM8.5 12h7',
  group: 'M9 11.5a3 3 0 1 0 0-6 3 3 0 0 0 0 6zM3.5 19c0-3 2.4-4.8 5.5-4.8s5.5 1.8 5.5 4.8M15.5 6a2.8 2.8 0 0 1 0 5.3M17 14.5c2.1.5 3.5 2.1 3.5 4.5',
  device: 'M8 3.5h8a1.5 1.5 0 0 1 1.5 1.5v14a1.5 1.5 0 0 1-1.5 1.5H8A1.5 1.5 0 0 1 6.5 19V5A1.5 1.5 0 0 1 8 3.5zM11 17.5h2',
  card: 'M7 3.5h7l4 4V19a1.5 1.5 0 0 1-1.5 1.5h-9.5A1.5 1.5 0 0 1 5.5 19V5A1.5 1.5 0 0 1 7 3.5zM8.5 11.5h7v6h-7zM12 11.5v6',
  antenna: 'M12 11v9.5M9 20.5h6M12 11a1.8 1.8 0 1 0 0-3.6 1.8 1.8 0 0 0 0 3.6zM8 13a5.5 5.5 0 0 1 0-7.6M16 13a5.5 5.5 0 0 0 0-7.6M5.4 15.4a9 9 0 0 1 0-12.4M18.6 15.4a9 9 0 0 0 0-12.4',
  application: 'M5 5h14a1.5 1.5 0 0 1 1.5 1.5v11A1.5 1.5 0 0 1 19 19H5a1.5 1.5 0 0 1-1.5-1.5v-11A1.5 1.5 0 0 1 5 5zM3.5 9.5h17',
  template: 'M7 3.5h7l4 4V19a1.5 1.5 0 0 1-1.5 1.5H7A1.5 1.5 0 0 1 5.5 19V5A1.5 1.5 0 0 1 7 3.5zM9 11h6M9 15h6',
  gauge: 'M4.5 17.5a8.5 8.5 0 1 1 15 0M12 14l4-5',
  cabinet: 'M6 3.5h12v16H6zM6 9h12M6 14.3h12M9 6.3h.01M9 11.6h.01M9 17h.01M8 19.5V21M16 19.5V21',
  server: 'M3.5 8h17v8h-17zM7 12h.01M10 12h.01M14 12h3.5',
  switch: 'M3 8h18v8H3zM7 11v2M10.3 11v2M13.7 11v2M17 11v2',
  cable: 'M4 6h6v5H4zM5.7 6V3.5M8.3 6V3.5M7 11v5a3.3 3.3 0 0 0 6.5 0V9a3.3 3.3 0 0 1 6.5 0v11',
  network: 'M9.5 3.5h5v5h-5zM3.5 15.5h5v5h-5zM15.5 15.5h5v5h-5zM12 8.5V12M6 15.5V12h12v3.5',
  address: 'M10 4 8 20M16 4l-2 16M5 9h15M4 15h15',
  cluster: 'M12 3l4 2.3v4.6L12 12.2 8 9.9V5.3zM8 9.9l-4 2.3v4.6l4 2.3 4-2.3v-4.6M16 9.9l4 2.3v4.6l-4 2.3-4-2.3',
  package: 'M12 3.5l8 4v9l-8 4-8-4v-9zM4 7.5l8 4 8-4M12 11.5v9',
  layers: 'M12 4l8.5 4.5L12 13 3.5 8.5zM3.5 12.5 12 17l8.5-4.5M3.5 16.5 12 21l8.5-4.5',
  repository: 'M7 3.5V16M7 16a2.3 2.3 0 1 0 0 4.6A2.3 2.3 0 0 0 7 16zM17 4.5a2.3 2.3 0 1 0 0 4.6 2.3 2.3 0 0 0 0-4.6zM17 9c0 4-4 4-10 5',
  steps: 'M3.5 19.5H9v-5h5.5v-5H20v-5',
  building: 'M5 20.5v-17h10v17M15 9.5h4v11M3.5 20.5h17M8.5 7.5h3M8.5 11.5h3M8.5 15.5h3',
  hub: 'M12 8.5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM12 8.5v-4M12 15.5v4M9 10.2 5.5 8.2M15 10.2l3.5-2M9 13.8l-3.5 2M15 13.8l3.5 2',
  router: 'M4 8h15M16 4.5 19.5 8 16 11.5M20 16H5M8 12.5 4.5 16 8 19.5',
} as const;

export type IconName = keyof typeof SHAPES;

/** A small drawing beside a word; one that stands alone needs an aria-label on its button. */
@Component({
  selector: 'tt-icon',
  template: `<svg viewBox="0 0 24 24" aria-hidden="true"><path [attr.d]="shape()" /></svg>`,
  styles: `
    :host { display: inline-flex; }
    svg { width: 18px; height: 18px; fill: none; stroke: currentColor; stroke-width: 1.7; stroke-linecap: round; stroke-linejoin: round; }
  `,
})
export class Icon {
  readonly name = input.required<IconName>();
  protected readonly shape = computed(() => SHAPES[this.name()]);
}
