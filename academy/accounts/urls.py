"""Only the pages we have: allauth's others (addresses, codes, its own resets) are not reachable.

`inactive/` is allauth's place for accounts that are switched off; ours are told where they log in
(`adapter`), so nobody is at home there.
"""

from django.urls import path
from django.views.generic import RedirectView

from academy.accounts import adoption, confirmation, second_factor, session_length, signups, views
from academy.accounts.sso import views as sso

urlpatterns = [
    path("signup/", signups.sign_up, name="account_signup"),
    path("login/", views.login, name="account_login"),
    path("logout/", views.log_out, name="account_logout"),
    path("stay/", session_length.stay_logged_in, name="stay_logged_in"),
    path("inactive/", RedirectView.as_view(pattern_name="home"), name="account_inactive"),
    path("reauthenticate/", confirmation.confirm_login, name="account_reauthenticate"),
    path("password/change/", views.change_password, name="account_change_password"),
    path("password/set/", views.set_password, name="account_set_password"),
    path("password/forgot/", views.forgot_password, name="account_reset_password"),
    path("reset/done/", views.reset_password_done, name="reset_password_done"),
    path("reset/<uidb64>/<token>/", views.reset_password, name="reset_password"),
    path("sso/", sso.connection, name="sso"),
    path("sso/login/", sso.login, name="sso_login"),
    path("sso/callback/", sso.callback, name="sso_callback"),
    path("guest/", views.guest, name="guest"),
    path("guest/work/", adoption.decide, name="adopt_guest"),
    path("link/<str:token>/", views.first_login, name="first_login"),
    path("link/<str:token>/<int:pk>/", views.log_in_once, name="one_time_login"),
    path("connect/", views.connect_school_login, name="connect_school_login"),
    path("2fa/", second_factor.show_status, name="mfa_index"),
    path("2fa/code/", second_factor.ask_for_code, name="mfa_authenticate"),
    path("2fa/set-up/", second_factor.set_up, name="mfa_activate_totp"),
    path("2fa/turn-off/", second_factor.turn_off, name="mfa_deactivate_totp"),
    path("2fa/recovery/", second_factor.show_recovery_codes, name="mfa_view_recovery_codes"),
    path(
        "2fa/recovery/download/",
        second_factor.download_recovery_codes,
        name="mfa_download_recovery_codes",
    ),
]
