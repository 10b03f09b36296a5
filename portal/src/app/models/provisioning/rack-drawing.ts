import { Component, computed, input } from '@angular/core';
import { child, Path } from '../../model/path';
import { Rack } from './plans';
import { PlaceLink } from '../../ui/place-link';

/** A rack as one stands before it: unit 1 at the bottom, each device as high as its type. */
@Component({
  selector: 'tt-rack-drawing',
  imports: [PlaceLink],
  template: `
    <h2>{{ rack().label }}</h2>
    <p class="soft small">{{ rack().free }} of {{ rack().height }} units are free</p>
    <div class="rack">
      @for (unit of units(); track unit) {
        <span class="unit" aria-hidden="true" [style.grid-row-start]="2 * $index + 1">{{ unit }}</span>
      }
      @for (device of rack().mounted; track device.name) {
        <div
          class="device"
          [class.rear]="device.face === 'rear'"
          [class.half-depth]="device.isHalfDepth"
          [style.grid-row-start]="2 * (rack().height - device.position - device.height) + 3"
          [style.grid-row-end]="2 * (rack().height - device.position) + 3"
        >
          <span class="visually-hidden">Unit {{ device.position }}:</span>
          <tt-place-link [target]="target()" [path]="placeOf(device.name)">{{ device['display-name'] ?? device.name }}</tt-place-link>
          <span class="soft">{{ device.model }}{{ device.face === 'rear' ? ', rear' : '' }}</span>
        </div>
      }
    </div>
    @if (rack().loose.length) {
      <p class="row small">
        <span class="soft">In no unit:</span>
        @for (device of rack().loose; track device.name) {
          <tt-place-link [target]="target()" [path]="placeOf(device.name)">{{ device['display-name'] ?? device.name }}</tt-place-link>
        }
      </p>
    }
  `,
  styles: `
    :host {
      display: grid;
      align-content: start;
      gap: 6px;
      break-inside: avoid;
    }
    .rack {
      display: grid;
      grid-template-columns: 28px repeat(2, minmax(0, 1fr));
      grid-auto-rows: 12px;
      border: 3px solid var(--line-strong);
      border-radius: 4px;
      background: linear-gradient(var(--page) 23px, var(--line) 0) 0 0 / 100% 24px;
    }
    .unit {
      grid-column: 1;
      grid-row-end: span 2;
      padding-right: 6px;
      border-right: 1px solid var(--line-strong);
      color: var(--faint);
      font-size: 11px;
      line-height: 24px;
      text-align: right;
    }
    .device {
      grid-column: 2 / span 2;
      display: flex;
      align-items: center;
      justify-content: space-between;
      gap: 8px;
      margin: 0 2px 1px;
      padding: 0 8px;
      overflow: hidden;
      border: 1px solid var(--accent);
      border-radius: 3px;
      background: var(--accent-soft);
      font-size: 12.5px;
      white-space: nowrap;
    }
    .device tt-place-link {
      font-weight: 600;
    }
    .rear {
      border-style: dashed;
      background: var(--surface);
    }
    .half-depth {
      grid-column: 2;
    }
    .half-depth.rear {
      grid-column: 3;
    }
    @media print {
      .rack {
        grid-auto-rows: 9.5px;
        background: none;
      }
      .unit {
        line-height: 19px;
      }
    }
  `,
})
export class RackDrawing {
  readonly target = input.required<string>();
  readonly site = input.required<Path>();
  readonly rack = input.required<Rack>();
  protected readonly units = computed(() => Array.from({ length: this.rack().height }, (_, row) => this.rack().height - row));

  protected placeOf(name: string): Path {
    return child(this.site(), 'device', { name });
  }
}
