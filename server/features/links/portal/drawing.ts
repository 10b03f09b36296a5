import { Component, computed, DestroyRef, ElementRef, inject, input, output, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { announced, Cable, CABLES_DRAWN_MAX, subtitle, troubles, VERDICTS } from './cables';
import { arrange, tiersOf } from './layout';
import type { Device } from './links-api';

/** Draws a site's devices in tiers, and the cables between them. The table has the same for the keyboard. */
@Component({
  selector: 'tt-map-drawing',
  imports: [RouterLink],
  template: `
    <svg [attr.height]="layout().height" aria-hidden="true" [class.dimmed]="isDimmed()">
      @for (line of lines(); track line.cable.key) {
        <g [attr.data-tone]="line.tone" [class.lit]="isLit(line.cable)" [class.missing]="line.cable.verdict === 'missing'">
          <path [attr.d]="line.curve" />
          <path class="grip" [attr.d]="line.curve" (click)="opened.emit(line.cable)">
            <title>{{ line.title }}</title>
          </path>
        </g>
      }
    </svg>
    @for (box of boxes(); track box.id) {
      <div
        class="box"
        [class.dense]="layout().isDense"
        [class.foreign]="!box.device.managed"
        [class.ticked]="ticked().has(box.id)"
        [class.reached]="reached().has(box.id)"
        [attr.data-tone]="box.tone"
        [style.left.px]="box.left"
        [style.top.px]="box.top"
        [style.width.px]="box.width"
        [style.height.px]="box.height"
        (mouseenter)="pointed.set(box.id)"
        (mouseleave)="pointed.set('')"
        (focusin)="pointed.set(box.id)"
        (focusout)="pointed.set('')"
      >
        @if (box.device.managed) {
          <input type="checkbox" [attr.aria-label]="'Select ' + box.id" [checked]="ticked().has(box.id)" (change)="toggled.emit(box.id)" />
        }
        <div class="words">
          @if (box.device.managed) {
            <a [routerLink]="['/targets', box.id]" [title]="box.id">{{ box.id }}</a>
          } @else {
            <span [title]="box.device.name">{{ box.device.name || 'without a name' }}</span>
          }
          <small [title]="box.device.gap ?? box.note">{{ box.note }}</small>
        </div>
        @if (!box.device.managed && mayAdd()) {
          <a class="small" routerLink="/add-routers" [queryParams]="announced(box.device)" [attr.aria-label]="'Add ' + box.device.name"
            >Add</a
          >
        }
      </div>
    }
  `,
  styleUrl: './drawing.scss',
})
export class MapDrawing {
  readonly site = input.required<string>();
  readonly devices = input.required<Device[]>();
  readonly cables = input.required<Cable[]>();
  /** Has the keys of the cables that stand out. */
  readonly lit = input.required<Set<string>>();
  readonly ticked = input.required<Set<string>>();
  readonly mayAdd = input.required<boolean>();
  readonly opened = output<Cable>();
  readonly toggled = output<string>();

  protected readonly announced = announced;
  protected readonly pointed = signal('');
  private readonly width = signal(1000);
  private readonly byId = computed(() => new Map(this.devices().map(device => [device.id, device])));
  private readonly tiers = computed(() => tiersOf(this.devices(), this.cables(), this.site()));
  protected readonly layout = computed(() => arrange(this.tiers(), this.cables(), this.width()));
  private readonly isCrowded = computed(() => this.cables().length > CABLES_DRAWN_MAX);
  protected readonly isDimmed = computed(() => !!this.pointed() || this.lit().size > 0);

  /** In a crowd, cables pass behind other devices, so the devices at their ends stand out. */
  protected readonly reached = computed(
    () => new Set(this.cables().flatMap(cable => (this.isCrowded() && this.isTraced(cable) ? [cable.a.device, cable.b.device] : []))),
  );

  protected readonly boxes = computed(() =>
    this.layout().boxes.map(box => {
      const device = this.byId().get(box.id)!;
      const all = troubles(device);
      return { ...box, device, tone: all.at(0)?.tone, note: all.map(({ text }) => text).join(', ') || subtitle(device, this.site()) };
    }),
  );

  /** The cables that differ from the plan come last, so that they lie on top. */
  protected readonly lines = computed(() =>
    this.cables()
      .filter(cable => this.layout().curves.has(cable.key) && (!this.isCrowded() || cable.differs || this.isTraced(cable)))
      .sort((one, other) => +one.differs - +other.differs)
      .map(cable => ({
        cable,
        curve: this.layout().curves.get(cable.key),
        tone: cable.verdict && VERDICTS[cable.verdict].tone,
        title: [cable.a, cable.b].map(({ device, port }) => `${this.byId().get(device)!.name} ${port}`).join(' to '),
      })),
  );

  constructor() {
    const observer = new ResizeObserver(([{ contentRect }]) => this.width.set(contentRect.width));
    observer.observe(inject<ElementRef<HTMLElement>>(ElementRef).nativeElement);
    inject(DestroyRef).onDestroy(() => observer.disconnect());
  }

  private isTraced(cable: Cable): boolean {
    return this.isLit(cable) || this.ticked().has(cable.a.device) || this.ticked().has(cable.b.device);
  }

  protected isLit({ key, a, b }: Cable): boolean {
    return this.lit().has(key) || a.device === this.pointed() || b.device === this.pointed();
  }
}
