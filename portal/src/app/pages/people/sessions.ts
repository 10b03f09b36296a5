import { Component } from '@angular/core';
import { SessionsCard } from './sessions-card';

/** The sessions of whoever is signed in. */
@Component({
  selector: 'tt-sessions',
  imports: [SessionsCard],
  template: '<h1>Your sessions</h1><tt-sessions-card />',
})
export class SessionsPage {}
