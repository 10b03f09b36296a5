import { Component, computed, input } from '@angular/core';
import { Path } from '../model/path';
import { referenced } from '../model/references';
import { Schema } from '../model/schema';
import { hasLines, shown } from '../model/values';
import { PlaceLink } from './place-link';
import { UrlText } from './url-text';

/** A value as people read it: with its unit, softer where it is the default, as a link where it refers to something, and with its lines. */
@Component({
  selector: 'tt-value',
  imports: [PlaceLink, UrlText],
  template: `
    @for (item of items(); track $index) {
      @if (!$first) {<span>, </span>}
      @if (item.path) {
        <tt-place-link [target]="target()" [path]="item.path">{{ item.text }}</tt-place-link>
      } @else if (item.hasLines) {
        <pre>{{ item.text }}</pre>
      } @else {
        <span [class.soft]="isDefault()" [title]="isDefault() ? 'The default' : ''">@if (item.text.includes('://')) {<tt-url-text [text]="item.text" />} @else {<ng-container>{{ item.text }}</ng-container>}</span>
      }
    }
  `,
  styles: 'pre { margin: 0; }',
})
export class Value {
  readonly value = input.required<unknown>();
  readonly schema = input.required<Schema>();
  readonly target = input.required<string>();
  /** The place of the node that has the value. */
  readonly path = input.required<Path>();
  /** The way from there to the value, such as `mbr/uplink`. */
  readonly key = input.required<string>();

  protected readonly isDefault = computed(() => this.value() !== undefined && this.value() === this.schema().default);
  protected readonly items = computed(() => {
    const { value, schema } = { value: this.value(), schema: this.schema() };
    if (value === undefined || value === null) return [];
    const isMany = schema['x-yang-kind'] === 'leaf-list' && Array.isArray(value);
    const one = isMany ? (schema.items ?? {}) : schema;
    const leafref = one['x-yang-leafref'] ?? schema['x-yang-leafref'];
    return (isMany ? value : [value]).map(item => ({
      text: shown(item, one),
      hasLines: hasLines(item),
      path: leafref ? referenced(leafref, this.path(), this.key(), String(item)) : undefined,
    }));
  });
}
