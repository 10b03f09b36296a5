import { Component, inject, signal } from '@angular/core';
import { form, FormField, FormRoot, minLength, required, validate } from '@angular/forms/signals';
import { People } from '../../api/people';
import { Attempt } from '../../ui/attempt';
import { ProblemNote } from '../../ui/problem-note';

/** Another password for whoever is signed in. */
@Component({
  selector: 'tt-password',
  imports: [FormField, FormRoot, ProblemNote],
  template: `
    <h1>Change your password</h1>
    <p class="soft">You stay signed in here, and are signed out everywhere else.</p>
    @if (attempt.failure(); as error) { <tt-problem [error]="error" /> }
    @if (isChanged()) { <p class="card" role="status">Your password is changed.@if (warning(); as text) { But {{ text }}. }</p> }
    <form class="card" [formRoot]="fields">
      <label for="current">Present password</label>
      <input id="current" class="input" type="password" autocomplete="current-password" [formField]="fields.current" />
      <label for="next">New password</label>
      <input id="next" class="input" type="password" autocomplete="new-password" [formField]="fields.next" />
      <label for="again">The same again</label>
      <input id="again" class="input" type="password" autocomplete="new-password" [formField]="fields.again" />
      @for (field of [fields.current(), fields.next(), fields.again()]; track $index) {
        @if (field.touched()) {
          @for (error of field.errors(); track $index) { <p class="wrong" role="alert">{{ error.message }}</p> }
        }
      }
      <button class="button main" [disabled]="fields().submitting()">Change password</button>
    </form>
  `,
  styles: 'form { display: grid; justify-items: start; gap: 8px; margin-top: 16px; max-width: 420px; } .input { width: 100%; }',
})
export class PasswordPage {
  private readonly api = inject(People);
  protected readonly attempt = new Attempt();
  protected readonly isChanged = signal(false);
  protected readonly warning = signal<string | undefined>(undefined);
  protected readonly fields = form(
    signal({ current: '', next: '', again: '' }),
    path => {
      required(path.current, { message: 'Enter your present password.' });
      minLength(path.next, 8, { message: 'A password has at least 8 characters.' });
      validate(path.again, ({ value, valueOf }) => (value() === valueOf(path.next) ? undefined : { kind: 'again', message: 'The two new passwords are not the same.' }));
    },
    { submission: { action: () => this.change() } },
  );

  private async change(): Promise<void> {
    const { current, next } = this.fields().value();
    this.isChanged.set(await this.attempt.run(async () => this.warning.set(await this.api.changeOwnPassword(current, next))));
    if (this.isChanged()) this.fields().reset({ current: '', next: '', again: '' });
  }
}
