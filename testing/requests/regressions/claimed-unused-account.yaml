# The provider of a thief who had claimed a waiting account vouched for its address, so no recovery suspended that.
- {"start_team":{"cluster_version":5,"has_sign_on":true,"is_admin":true}}
- {"send":[{"data":{"password":"um bom segredo","user":"ana"},"number":37,"service":"login","via":"gateway"}]}
- {"send":[{"data":{"admin":null,"code":"$code","issuer":"https://papo.example/","session":"$37/session","session_seconds":864000,"subject":"1"},"number":46,"service":"sso_login","via":"gateway"}]}
- {"send":[{"data":{"email":"ana@example.org","session":"$46/session","user":"dora"},"number":92,"service":"email","via":"gateway"}]}
- {"send":[{"data":{"admin":null,"display_name":"ana","email":"Ana@example.org","identity":"$identity 2","request_id":"page:28","session":"$46/session","user":"zé","user_name":"obra","verified":true},"number":241,"service":"sso_claims","via":"gateway"}]}
- {"team":"recover"}
- {"send":[{"data":{"account":"caio"},"number":451,"service":"forgot_password","via":"gateway"}]}
- {"send":[{"data":{"account":"dora"},"number":452,"service":"forgot_password","via":"gateway"}]}
- {"send":[{"data":{"invitation":"$452/news/0/invitation","password":"um bom segredo","user":"dora"},"number":464,"service":"login","via":"gateway"}]}
