import { Component, computed, inject } from '@angular/core';
import { MatMenuModule } from '@angular/material/menu';
import { RouterLink } from '@angular/router';
import { MANUAL } from '../api/manual';
import { Session } from '../api/session';
import { Theme } from './theme';

/** Who is signed in, and what concerns them alone. */
@Component({
  selector: 'tt-person-menu',
  imports: [MatMenuModule, RouterLink],
  template: `
    <button type="button" class="person" [matMenuTriggerFor]="menu" [attr.aria-label]="initials() + ', signed in as ' + name()">{{ initials() }}</button>
    <mat-menu #menu xPosition="before">
      <div class="name">{{ name() }}</div>
      <button mat-menu-item type="button" (click)="theme.toggle()">{{ theme.isDark() ? 'Light colours' : 'Dark colours' }}</button>
      <a mat-menu-item routerLink="/password">Change password</a>
      <a mat-menu-item routerLink="/sessions">Your sessions</a>
      @if (manual) {
        <a mat-menu-item [href]="manual">Manual</a>
      }
      <a mat-menu-item href="/openapi/ui/">Documents of the API</a>
      <button mat-menu-item type="button" (click)="session.signOut()">Sign out</button>
    </mat-menu>
  `,
  styles: `
    .person { width: 32px; height: 32px; border: 0; border-radius: 50%; background: var(--accent-soft); color: var(--accent); font: 600 12px var(--text); cursor: pointer; }
    .name { padding: 8px 12px; color: var(--soft); }
  `,
})
export class PersonMenu {
  protected readonly session = inject(Session);
  protected readonly theme = inject(Theme);
  protected readonly manual = MANUAL;
  protected readonly name = computed(() => this.session.person()?.name ?? '');
  protected readonly initials = computed(() => {
    const words = this.name().split(/[^\p{L}\p{N}]+/u).filter(Boolean);
    return (words.length > 1 ? words[0][0] + words[1][0] : this.name().slice(0, 2)).toUpperCase();
  });
}
