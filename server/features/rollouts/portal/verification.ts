import { Component, computed, input } from '@angular/core';
import { Pill } from '@portal/ui/pill';
import { PlaceLink } from '@portal/ui/place-link';
import { parsePath } from '@portal/model/path';
import { Verification } from './rollouts-api';
import { OUTCOME, VERDICT } from './words';

const LISTED_MAX = 50;

/** What worked before a change, after it, and after its undo. */
@Component({
  selector: 'tt-verification',
  imports: [Pill, PlaceLink],
  template: `
    @let one = result();
    <div class="row">
      <h2>Verification</h2>
      <tt-pill [tone]="words.outcome[one.outcome].tone">{{ words.outcome[one.outcome].text }}</tt-pill>
      <div class="grow"></div>
      <ng-content />
    </div>
    <table class="table folds">
      <thead>
        <tr>
          <th>Watched</th>
          <th>Before</th>
          <th>After</th>
          @if (isUndone()) {
            <th>After the undo</th>
          }
        </tr>
      </thead>
      <tbody>
        @for (total of one.totals; track total.what) {
          <tr>
            <td>
              <b>{{ total.what }}</b>
            </td>
            <td data-label="Before">{{ total.before }}</td>
            <td data-label="After">{{ total.after }}</td>
            @if (isUndone()) {
              <td data-label="After the undo">{{ total.afterUndo }}</td>
            }
          </tr>
        }
        @for (row of listed(); track $index) {
          <tr>
            <td>
              <tt-pill [tone]="row.stillBroken ? 'bad' : words.verdict[row.verdict].tone">{{
                row.stillBroken ? 'still broken' : words.verdict[row.verdict].text
              }}</tt-pill>
              <tt-place-link [target]="row.target" [path]="row.place">{{ row.target }} {{ row.keys }}</tt-place-link>
              <span class="soft"> {{ row.what }}</span>
            </td>
            <td data-label="Before">{{ row.before }}</td>
            <td data-label="After">{{ row.after }}</td>
            @if (isUndone()) {
              <td data-label="After the undo">{{ row.afterUndo }}</td>
            }
          </tr>
        }
      </tbody>
    </table>
    @if (one.unlisted || one.differences.length > listed().length) {
      <p class="soft">More differences are not listed, or not for you to read.</p>
    }
    @for (line of one.unwatched; track $index) {
      <p class="soft">Not watched {{ line }}.</p>
    }
  `,
  styles: ':host { display: grid; gap: 6px; } td { overflow-wrap: anywhere; } td tt-pill { margin-right: 6px; }',
})
export class VerificationTable {
  readonly result = input.required<Verification>();

  protected readonly words = { outcome: OUTCOME, verdict: VERDICT };
  protected readonly isUndone = computed(() => this.result().outcome.endsWith('recovered'));
  protected readonly listed = computed(() =>
    this.result()
      .differences.slice(0, LISTED_MAX)
      .map(row => {
        const place = parsePath(row.path);
        return { ...row, place, keys: place.flatMap(({ keys }) => Object.values(keys)).join(' ') };
      }),
  );
}
