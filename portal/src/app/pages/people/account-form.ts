import { Component, computed, input, linkedSignal, output, viewChild } from '@angular/core';
import { form, FormField, FormRoot, pattern, required } from '@angular/forms/signals';
import { Account, Changes, Kind } from '../../api/people';
import { RolesField } from './roles-field';

/** The name, the description and the roles of somebody. */
@Component({
  selector: 'tt-account-form',
  imports: [FormField, FormRoot, RolesField],
  template: `
    <form class="card" [formRoot]="fields">
      @if (!account()) {
        <div>
          <label for="account-name">Name</label>
          <input id="account-name" class="input" autocomplete="off" autocapitalize="none" spellcheck="false" [placeholder]="isUsers() ? 'Such as olga' : 'Such as ci'" [formField]="fields.name" />
          @if (fields.name().touched()) {
            @for (error of fields.name().errors(); track $index) { <p class="wrong" role="alert">{{ error.message }}</p> }
          }
        </div>
      }
      <tt-roles-field [groups]="account()?.groups ?? []" />
      <div>
        <label for="account-description">Description <span class="soft small">optional</span></label>
        <input id="account-description" class="input" autocomplete="off" [formField]="fields.description" />
      </div>
      <div class="row">
        <div class="grow"></div>
        <button type="button" class="button" (click)="cancelled.emit()">Cancel</button>
        <button class="button main">{{ account() ? 'Save' : 'Add' }}</button>
      </div>
    </form>
  `,
  styles: 'form { display: grid; gap: 16px; margin-bottom: 12px; max-width: 620px; } label { display: block; margin-bottom: 4px; font-weight: 550; }',
})
export class AccountForm {
  /** Missing for a new one. */
  readonly account = input<Account>();
  readonly kind = input.required<Kind>();
  readonly cancelled = output<void>();
  readonly saved = output<{ name: string; changes: Changes }>();
  protected readonly isUsers = computed(() => this.kind() === 'users');
  private readonly roles = viewChild.required(RolesField);

  private readonly typed = linkedSignal(() => ({ name: this.account()?.name ?? '', description: this.account()?.description ?? '' }));
  protected readonly fields = form(
    this.typed,
    path => {
      required(path.name, { message: 'Give it a name.' });
      pattern(path.name, /^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$/, { message: 'A name has letters, digits and . _ @ - only.' });
    },
    { submission: { action: () => this.save() } },
  );

  private async save(): Promise<void> {
    if (!this.roles().isComplete()) return;
    const { name, description } = this.typed();
    const [shown, groups] = [this.account(), this.roles().all()];
    this.saved.emit({ name, changes: shown ? difference(shown, description, groups) : { description, groups } });
  }
}

/** Only what was changed, on condition of what the form has shown. */
function difference(shown: Account, description: string, groups: string[]): Changes {
  const hasOtherText = description !== shown.description;
  const hasOtherGroups = groups.length !== shown.groups.length || groups.some(group => !shown.groups.includes(group));
  const changed = (values: Pick<Account, 'description' | 'groups'>) => ({ ...(hasOtherText && { description: values.description }), ...(hasOtherGroups && { groups: values.groups }) });
  return { ...changed({ description, groups }), expected: changed(shown) };
}
