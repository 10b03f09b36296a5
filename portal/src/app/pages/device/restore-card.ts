import { Component, computed, inject, input, output, resource, signal, viewChild } from '@angular/core';
import { Router } from '@angular/router';
import { Archive, GoBack } from '../../api/archive';
import { editsOf } from '../../api/transactions';
import { AcceptEffects } from '../../ui/accept-effects';
import { Attempt } from '../../ui/attempt';
import { EditsTable } from '../../ui/edits-table';
import { EffectsNote } from '../../ui/effects-note';
import { EXTENSIONS } from '../../ui/extension';
import { OverwritesNote, overwritesOf } from '../../ui/overwrites-note';
import { ProblemNote } from '../../ui/problem-note';
import { WarningsNote } from '../../ui/warnings-note';

/** The preview of giving a device an archived version, with the button that does it. */
@Component({
  selector: 'tt-restore-card',
  imports: [AcceptEffects, EditsTable, EffectsNote, OverwritesNote, ProblemNote, WarningsNote],
  template: `
    <h2>{{ back().from ? back().target + ' gets the configuration of ' + back().from : 'What the restore changes' }}</h2>
    @if (preview.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="preview.reload()" />
    } @else if (preview.hasValue()) {
      @if (effects().length) {
        <tt-effects [effects]="effects()" [overwrites]="overwrites()" />
      }
      @if (overwrites().length) {
        <tt-overwrites [overwrites]="overwrites()" />
      }
      @if (edits().length) {
        <tt-edits-table [edits]="edits()" [canUndo]="false" [before]="back().from ? 'Now' : 'On the device'" after="Afterwards" />
      }
      <tt-warnings [of]="preview.value()" />
      @if (canVerify) {
        <label class="row"
          ><input type="checkbox" [checked]="verifies()" (change)="verifies.set(!verifies())" />Undo it if something stops working</label
        >
      }
    } @else {
      <p class="soft">Reading the device.</p>
    }
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
    <tt-accept-effects #asked [effects]="effects()" [overwrites]="overwrites()" />
    <div class="row">
      <div class="grow"></div>
      <button type="button" class="button" (click)="cancelled.emit()">Leave it</button>
      @if (edits().length) {
        <button
          type="button"
          class="button main"
          [disabled]="attempt.isBusy() || !asked.isAccepted() || table()?.isDrawn() === false"
          (click)="restore()"
        >
          {{ back().from ? 'Replace it now' : 'Restore it now' }}
        </button>
      }
    </div>
  `,
  styles:
    ':host { --above-note: 0; display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; border-color: var(--accent); } label { flex-wrap: nowrap; }',
  host: { class: 'card' },
})
export class RestoreCard {
  private readonly api = inject(Archive);
  private readonly router = inject(Router);
  readonly back = input.required<GoBack>();
  readonly cancelled = output();

  private readonly verifiedPage = inject(EXTENSIONS).find(one => one.verifiedPage)?.verifiedPage;
  protected readonly canVerify = !!this.verifiedPage;
  protected readonly verifies = signal(false);
  protected readonly table = viewChild(EditsTable);
  protected readonly attempt = new Attempt();
  protected readonly preview = resource({ params: this.back, loader: ({ params }) => this.api.preview(params) });
  private readonly planned = computed(() => (this.preview.hasValue() ? this.preview.value() : undefined));
  protected readonly edits = computed(() => editsOf(this.planned()?.targets ?? []));
  protected readonly effects = computed(() => this.planned()?.effects ?? []);
  protected readonly overwrites = computed(() => overwritesOf(this.planned()?.previews));

  protected async restore(): Promise<void> {
    const isMade = await this.attempt.run(async () => {
      const { change, approval } = await this.api.goBack(this.back(), this.planned()!, this.verifies());
      await this.router.navigate(change ? (this.verifiedPage?.(change) ?? ['/history', change.transaction]) : ['/approvals', approval]);
    });
    if (!isMade) this.preview.reload();
  }
}
